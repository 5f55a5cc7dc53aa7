// What the nodes tell each other on stwt.agora, as it comes.
import { html, nothing } from './lit-html.js';
import { call, callAll } from './api.js';
import { hearing } from './hearing.js';
import { moment, nodeNames, number } from './words.js';

const KEPT = 500;
const SHOWN = 200;
const DRAW_MILLIS = 100;
const ASK_MILLIS = 1000;
const ASKED_AT_ONCE = 50;
const MOST_ADDRESSES = 10_000;
const RATE_MILLIS = 10_000;
const ACCOUNT = /^account (\d+)/;

let source;
let brokeAt; // When the stream last failed.
let events = [];
let isPaused = false;
let drawing; // The timer of the next drawing: a busy cluster has more events than a browser has frames.
let samples = []; // The statuses of the last seconds, the oldest first.
const addresses = new Map(); // By the id of the account, as events name it.
let sought = new Map(); // The same of those that fit the filter: in a busy cluster, most others are never asked for.
let asked = 0;
const kinds = new Set();
const wanted = { kind: '', node: '', words: '' };

/** Asks, beside the page, for the addresses of the newest events that have only an id. */
async function learnAddresses(draw) {
  const ids = [...new Set(events.flatMap(event => ACCOUNT.exec(text(event))?.[1] ?? []))].slice(0, ASKED_AT_ONCE).map(Number);
  if (ids.length === 0 || Date.now() - asked < ASK_MILLIS) return;
  asked = Date.now();
  try {
    const { list } = await call('x:Account/get', { ids });
    if (addresses.size > MOST_ADDRESSES) addresses.clear();
    list.forEach(({ id, address }) => addresses.set(String(id), address));
    draw();
  } catch (refused) {
    console.info(`Accounts are shown by their ids: ${refused.message}`);
  }
}

const text = event => event.text.replace(ACCOUNT, (whole, id) => sought.get(id) ?? addresses.get(id) ?? whole);

const fits = event => [event.kind, ''].includes(wanted.kind) && [String(event.origin), ''].includes(wanted.node)
  && text(event).toLowerCase().includes(wanted.words.trim().toLowerCase());

/** Follows the events while the page is open. Those that fit the filter stay longer, so that the others do not push them out. */
function follow(draw) {
  // A browser tries again when the connection breaks, but not after an answer such as a proxy's 502.
  if (!source || source.readyState === EventSource.CLOSED) source = new EventSource('events');
  source.onerror = () => { brokeAt = new Date(); };
  source.onmessage = message => {
    if (isPaused) return;
    const event = JSON.parse(message.data);
    events.unshift(event);
    kinds.add(event.kind);
    drawing ??= setTimeout(() => {
      drawing = undefined;
      events = [...events.slice(0, KEPT), ...events.slice(KEPT).filter(fits).slice(0, SHOWN)];
      draw();
    }, DRAW_MILLIS);
  };
}

/** Events a second from a peer over the last ten seconds; a dash until there are two counts of one start. */
function rate(peer, status) {
  const seconds = (new Date(status.time) - new Date(samples[0].time)) / 1000;
  const more = peer.delivered - samples[0].peers.find(({ id }) => id === peer.id)?.delivered;
  return seconds > 0 && more >= 0 ? (more / seconds).toFixed(1) : '–';
}

const nodeRow = (peer, status, names) => html`<tr>
  <td>${names.get(peer.id) ?? peer.id}</td><td class="num">${rate(peer, status)}</td>
  ${[peer.delivered, peer.lag, peer.repaired, peer.duplicates, peer.resyncs, peer.forged].map(value => html`<td class="num">${number(value)}</td>`)}
  <td class="num">${peer.roundTripMicros === null ? '–' : `${(peer.roundTripMicros / 1000).toFixed(1)} ms`}</td>
</tr>`;

const choice = (label, name, options) => html`<label>${label}<select name=${name}>
  ${[['', 'all'], ...options].map(([value, words]) => html`<option value=${value} .selected=${String(value) === wanted[name]}>${words}</option>`)}</select></label>`;

export default {
  name: 'Events',
  every: 2000,
  async load() {
    const words = wanted.words.trim();
    const [status, found] = await callAll(['x:Cluster/get'], ...(words ? [['x:Account/get', { text: words, limit: ASKED_AT_ONCE, local: true }]] : []));
    sought = new Map(found?.list?.map(({ id, address }) => [String(id), address]));
    return [status];
  },
  leave() {
    source?.close();
    source = undefined;
    brokeAt = undefined;
  },
  view([status], { draw }) {
    follow(draw);
    learnAddresses(draw);
    if (samples.at(-1) !== status) samples = [...samples.filter(({ time }) => new Date(status.time) - new Date(time) <= RATE_MILLIS), status];
    const names = nodeNames(status.members);
    const found = events.filter(fits).slice(0, SHOWN);
    const toggle = () => {
      isPaused = !isPaused;
      draw();
    };
    const filter = ({ target }) => {
      wanted[target.name] = target.value;
      draw();
    };
    return html`<h1>Events</h1>
      <p class="lead">What the nodes tell each other on <code>stwt.agora</code>, as this one publishes and hears it.</p>
      <div class="wide" ?hidden=${status.peers.length === 0} tabindex="0" role="region" aria-label="Counts by node"><table>
        <thead><tr><th>Heard from</th><th class="num">per second</th><th class="num">events</th><th class="num">on their way</th><th class="num">repaired</th>
          <th class="num">duplicates</th><th class="num">read again</th><th class="num">refused as forged</th><th class="num">round trip</th></tr></thead>
        <tbody>${status.peers.map(peer => nodeRow(peer, status, names))}</tbody>
      </table></div>
      ${hearing(status, names)}
      <form class="line bar" role="search" @input=${filter} @submit=${event => event.preventDefault()}>
        ${choice('Kind', 'kind', [...kinds].toSorted().map(kind => [kind, kind]))}
        ${choice('Node', 'node', names)}
        <label>Account or words<input type="search" name="words" placeholder="ada@example.org" spellcheck="false" .value=${wanted.words}></label>
        <button type="button" @click=${toggle} aria-pressed=${isPaused}>Pause</button>
      </form>
      ${brokeAt ? html`<p class="notice">The stream of events failed at ${moment(brokeAt)}, so some may be missing.${source.readyState === EventSource.OPEN ? '' : ' The page tries again.'}</p>` : nothing}
      ${found.length === 0 ? html`<p class="soft">${events.length === 0 ? 'Nothing yet. Deliver a mail, and it shows here.' : 'None of the last events fits.'}</p>` : nothing}
      <table class="log stacked"><tbody>${found.map(event => html`<tr>
        <td><time>${moment(event.at)}</time></td><td>${names.get(event.origin) ?? event.origin}</td><td>${event.kind}</td><td>${text(event)}</td></tr>`)}</tbody></table>`;
  },
};
