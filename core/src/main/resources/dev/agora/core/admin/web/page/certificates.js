// What clients are shown when they connect, and until when.
import { html, nothing } from './lit-html.js';
import { callAll } from './api.js';
import { capital, moment, nodeNames, plural, span } from './words.js';

const DAY = 86_400_000;
const SOON = 14 * DAY;
const SOURCES = { files: 'from files', stored: 'stored', acme: 'ordered by ACME', 'self-signed': 'self-signed' };

let basis; // The state of the stored certificates when typing began.

function validity(certificate) {
  const left = new Date(certificate.ends) - Date.now();
  if (left < 0) return html`<b class="bad">expired</b>`;
  return left < SOON ? html`<b class="warn">${span(Date.now(), certificate.ends)} left</b>` : `${span(Date.now(), certificate.ends)} left`;
}

export default {
  name: 'Certificates',
  every: 2000,
  load: () => callAll(['x:Certificate/get'], ['x:Cluster/get']),
  leave() {
    basis = undefined;
  },
  view([{ list, state }, { members }], { act, mayChange }) {
    const names = nodeNames(members);
    const isSelfSigned = list.some(certificate => certificate.source === 'self-signed');
    const unheard = members.filter(({ id, state }) => state !== 'left' && !list.some(row => row.nodes?.includes(id)));
    const shownBy = ({ nodes }) => {
      if (nodes.length === 0) return html`<span class="soft">no node</span>`;
      return nodes.length > 1 && nodes.length === members.length ? `all ${plural(nodes.length, 'node')}` : nodes.map(id => html`<div>${names.get(id) ?? `node ${id}`}</div>`);
    };
    const add = event => {
      event.preventDefault();
      const { chain, key } = event.target.elements;
      act('x:Certificate/add', { chain: chain.value, key: key.value, ifInState: basis ?? state }, ({ shownHere, warnings }) =>
        [shownHere ? 'Stored. All nodes show it to new connections.' : 'Stored, but this node goes on showing the files of tls.cert-path.',
          ...warnings.map(warning => `${capital(warning)}.`)].join(' '), event.target);
      basis = undefined;
    };
    const renew = row => (mayChange && row.source === 'acme'
      ? html`<button @click=${() => act('x:Certificate/renew', {}, order => `A certificate for ${order.names.join(', ')} is being ordered.`)}>Renew now</button>` : nothing);
    return html`<h1>${isSelfSigned ? 'Clients see a self-signed certificate' : 'Certificates'}</h1>
      <p class="lead">${isSelfSigned ? 'Mail programs will warn of it. ' : ''}A certificate that is stored here is shown by all nodes at once, without a restart.</p>
      <div class="wide"><table class="stacked">
        <thead><tr><th>Names and fingerprint</th><th>Shown by</th><th>Valid</th><td></td></tr></thead>
        <tbody>${list.map(row => (row.problem
          ? html`<tr><td colspan="3"><b class="bad">${row.problem}</b></td><td class="do">${renew(row)}</td></tr>`
          : html`<tr><td>${row.names.join(', ')}<br><small><code>${row.fingerprint.slice(0, 16)}</code>, ${SOURCES[row.source]}</small></td><td data-name="Shown by">${shownBy(row)}</td>
              <td>${validity(row)}<br><small>until ${moment(row.ends)}</small>${row.renews ? html`<br><small>renewed by the cluster after ${moment(row.renews)}</small>` : nothing}</td><td class="do">${renew(row)}</td></tr>`))}</tbody>
      </table></div>
      ${unheard.length === 0 ? nothing : html`<p class="soft">No answer from ${unheard.map(({ id }) => names.get(id)).join(', ')}.</p>`}
      ${mayChange ? html`<h2>Add one</h2>
        <form @submit=${add} @input=${() => { basis ??= state; }}>
          <label>Certificate chain, PEM<textarea name="chain" rows="5" required spellcheck="false" placeholder="-----BEGIN CERTIFICATE-----"></textarea></label>
          <label>Private key, PEM<textarea name="key" rows="5" required spellcheck="false" placeholder="-----BEGIN PRIVATE KEY-----"></textarea>
            <small>Stored sealed with the cluster key; never shown again.</small></label>
          <div class="row"><button class="go">Store for all nodes</button></div>
        </form>` : nothing}`;
  },
};
