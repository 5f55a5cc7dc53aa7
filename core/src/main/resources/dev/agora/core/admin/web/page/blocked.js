// Addresses that no node admits.
import { html, nothing } from './lit-html.js';
import { repeat } from './directives/repeat.js';
import { Stale, callAll } from './api.js';
import { Pager } from './pager.js';
import { capital, moment, number, plural, span } from './words.js';

const UNSTORED = 'on the nodes in reach. That is not stored yet: this node keeps trying.';
const HOUR = 3_600_000;
const TIMES = [['an hour', HOUR], ['a day', 24 * HOUR], ['30 days', 720 * HOUR], ['until lifted', 0]];
const ALLOWED = [['security.allowed-ips', 'Never blocked'], ['security.trusted-ips', 'Never blocked automatically']];
const pager = new Pager();

let basis; // The blocks that were shown when typing began.

/** The state in which a page of blocks showed a range. One that it did not show is expected not to be blocked. */
const stateOf = (address, { asked, state, list }) =>
  (asked.text === address ? state : list.find(row => [address, `${address}/32`].includes(row.address))?.state) ?? 'none';

/** A count beside the limit at which it blocks; a limit of 0 never blocks. */
const tally = (value, limit) => (value === 0 ? '–'
  : html`${limit > 0 && 2 * value >= limit ? html`<b class="warn">${number(value)}</b>` : number(value)}${limit > 0 ? html` <small>of ${number(limit)}</small>` : nothing}`);

function failures({ list, total, windowMillis, loginLimit, protocolErrorLimit }) {
  return html`<h2>Failures in the last ${span(0, windowMillis)}, on all nodes together</h2>
    ${total === 0 ? html`<p class="soft">None. Loopback addresses and those of the allow list are not counted.</p>` : html`<table class="brief">
      <thead><tr><th>Address</th><th class="num">Failed logins</th><th class="num">Protocol errors</th></tr></thead>
      <tbody>${list.map(row => html`<tr><td><code>${row.address}</code></td>
        <td class="num">${tally(row.logins, loginLimit)}</td><td class="num">${tally(row.protocolErrors, protocolErrorLimit)}</td></tr>`)}</tbody>
    </table>`}
    ${total > list.length ? html`<p class="soft">And ${plural(total - list.length, 'more address', 'more addresses')}.</p>` : nothing}`;
}

export default {
  name: 'Blocked addresses',
  every: 3000,
  async load() {
    const asked = pager.args;
    const [blocks, ...others] = await callAll(['x:BlockedAddress/get', asked], ['x:Setting/get'], ['x:Failure/get'], ['x:Cluster/get']); // The frame reads the status.
    return [Object.assign(blocks, { asked }), ...others];
  },
  leave() {
    basis = undefined;
  },
  view([blocks, settings, failed], { act, refresh, mayChange }) {
    const { list, total } = blocks;
    const block = async event => {
      event.preventDefault();
      const { address, reason, time } = event.target.elements;
      const args = { address: address.value.trim(), reason: reason.value.trim(), forMillis: Number(time.value) };
      const ifInState = stateOf(args.address, basis ?? blocks);
      basis = undefined;
      const error = await act('x:BlockedAddress/block', { ...args, ifInState }, result =>
        [`${result.address} is blocked ${result.stored ? 'on all nodes.' : UNSTORED}`, ...result.warnings.map(warning => `${capital(warning)}.`)].join(' '), event.target);
      if (error instanceof Stale) {
        pager.find(args.address); // Shows the other block, which may stand on another page.
        refresh();
      }
    };
    const lift = ({ address, state }) => act('x:BlockedAddress/unblock', { address, ifInState: state }, ({ stored, warnings }) =>
      (warnings.length === 0 ? `${address} is admitted again${stored ? '.' : ` ${UNSTORED}`}` : `The block is lifted${stored ? '.' : ` ${UNSTORED}`} But ${warnings[0]}.`));
    return html`<h1>${total === 0 ? 'No address is blocked' : `${capital(plural(total, 'address is', 'addresses are'))} blocked`}</h1>
      <p class="lead">Every node refuses them at once, whichever node they troubled. Who guesses passwords is blocked by itself.</p>
      ${mayChange ? html`<form class="line" @submit=${block} @input=${() => { basis ??= blocks; }}>
        <label>Address or range<input name="address" required placeholder="198.51.100.0/28" spellcheck="false"></label>
        <label>Why<input name="reason" maxlength="200"></label>
        <label>For<select name="time">${TIMES.map(([name, millis]) => html`<option value=${millis}>${name}</option>`)}</select></label>
        <button class="go">Block</button>
      </form>` : nothing}
      ${total === 0 ? nothing : pager.search('Find an address or a reason', refresh)}
      ${list.length === 0 ? nothing : html`<div class="wide"><table class="stacked">
        <thead><tr><th>Address</th><th>Until</th><th>Why</th><th></th></tr></thead>
        <tbody>${repeat(list, row => row.address, row => html`<tr><td><code>${row.address}</code>${row.stored ? nothing : html` <b class="warn">not stored yet</b>`}</td><td data-name="Until">${row.until === null ? 'it is lifted' : moment(row.until)}</td><td data-name="Why">${row.reason}</td>
          <td class="do">${mayChange ? html`<button aria-label="Admit ${row.address}" @click=${() => lift(row)}>Admit</button>` : nothing}</td></tr>`)}</tbody>
      </table></div>`}
      ${pager.foot(blocks, refresh)}
      ${failures(failed)}
      <h2>Allow list of this node</h2>
      ${ALLOWED.map(([key, meaning]) => html`<p>${meaning} (<code>${key}</code>): ${settings.list.find(row => row.key === key).value || 'none'}</p>`)}`;
  },
};
