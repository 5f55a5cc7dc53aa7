// Ctrl+K: finds pages, nodes and accounts. A modal dialog with a combobox, as WAI-ARIA's authoring practices describe it.
import { html, nothing } from './lit-html.js';
import { call } from './api.js';
import { capital, nodeNames, plural } from './words.js';

const SHOWN = 10;
const ASKED = 100;
const TYPING_MILLIS = 200;

let nodes = [];
let accounts = [];
let hasMore = false; // Whether more accounts fit than were asked for.
let typing;
let problem = ''; // Why nodes or accounts may be missing.
let wanted = '';
let chosen = 0;

const dialog = () => document.querySelector('dialog');

const learn = (method, args, take, draw) => call(method, args).then(take, refused => { problem = refused.message; }).then(draw);

/** Asks for the accounts that fit what is typed; the answer to earlier words is dropped. */
function learnAccounts(draw) {
  const text = wanted.trim();
  learn('x:Account/get', { text, limit: ASKED, local: true }, ({ list, next }) => {
    if (text !== wanted.trim()) return;
    hasMore = next !== null;
    accounts = list.flatMap(({ address, aliases }) => [address, ...aliases].map(name =>
      ({ name, kind: name === address ? 'account' : 'alias', hash: `#/accounts/${encodeURIComponent(address)}` })));
  }, draw);
}

/** Opens the dialog. Pages are there at once; nodes and accounts come each when it is answered. */
export function find(draw) {
  if (dialog().open) return;
  wanted = '';
  problem = '';
  chosen = 0;
  draw();
  dialog().showModal();
  learn('x:Cluster/get', {}, ({ members }) => {
    nodes = [...nodeNames(members)].map(([id, name]) => ({ name, kind: `node ${id}`, hash: `#/overview/${id}` }));
  }, draw);
  learnAccounts(draw);
}

/** The dialog; `go` opens the place of a hash. */
export function finder(pages, go, draw) {
  const words = wanted.trim().toLowerCase();
  const begins = ({ name }) => Number(name.toLowerCase().startsWith(words));
  const all = [...Object.entries(pages).map(([key, { name }]) => ({ name, kind: 'page', hash: `#/${key}` })), ...nodes, ...accounts]
    .filter(({ name, kind }) => name.toLowerCase().includes(words) || (kind.startsWith('node') && kind.startsWith(words)))
    .toSorted((one, other) => begins(other) - begins(one));
  const found = all.slice(0, SHOWN);
  const active = Math.min(chosen, found.length - 1);
  const take = ({ hash }) => {
    dialog().close();
    go(hash);
  };
  const type = event => {
    wanted = event.target.value;
    chosen = 0;
    clearTimeout(typing);
    typing = setTimeout(learnAccounts, TYPING_MILLIS, draw);
    draw();
  };
  const press = event => {
    const step = { ArrowDown: 1, ArrowUp: -1, Enter: 0 }[event.key];
    if (step === undefined || event.isComposing || found.length === 0) return;
    event.preventDefault();
    if (step === 0) return take(found[active]);
    chosen = (active + step + found.length) % found.length;
    draw();
    document.getElementById(`found-${chosen}`).scrollIntoView({ block: 'nearest' });
  };
  const said = all.length === 0 ? 'Nothing fits.' : all.length > found.length ? `${found.length} of ${hasMore ? 'many' : all.length}: type more.` : `${capital(plural(all.length, 'result'))}.`;
  return html`<dialog aria-label="Find" @click=${({ target }) => { if (target === dialog()) target.close(); }}><div>
    <input role="combobox" aria-label="Page, node or account" placeholder="Page, node or account" autocomplete="off" spellcheck="false" aria-autocomplete="list"
      aria-controls="found" aria-expanded=${found.length > 0} aria-activedescendant=${active < 0 ? nothing : `found-${active}`} .value=${wanted} @input=${type} @keydown=${press}>
    <ul id="found" role="listbox" aria-label="Found" ?hidden=${found.length === 0}>${found.map((place, index) => html`
      <li id="found-${index}" role="option" aria-selected=${index === active} @click=${() => take(place)}>${place.name} <small>${place.kind}</small></li>`)}</ul>
    <small role="status">${said} ${problem}</small>
  </div></dialog>`;
}
