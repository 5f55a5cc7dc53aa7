// Who hears whom: a row for each node that listens, a column for each that speaks, as each node says of itself.
import { html, nothing } from './lit-html.js';
import { byName, capital } from './words.js';

/** By the state of a link: its sign, its colour, its words. The signs differ, so that colour need not be seen. */
const LINKS = {
  heard: ['●', 'good', 'hears it'],
  heard_by_calls: ['◐', 'warn', 'hears it by node calls'],
  heard_without_calls: ['◑', 'warn', 'hears it, but cannot call it'],
  repairing: ['◔', 'warn', 'fetches what it missed'],
  unproven: ['○', 'bad', 'waits for it to prove its start'],
  gone: ['×', 'bad', 'does not hear it'],
  unknown: ['?', 'soft', 'has not said'],
};

/** A node names only the links that are not well. */
function link(listener, speaker) {
  const told = listener.state === 'alive' ? listener.vitals?.links : undefined;
  const state = told && (told[speaker.id] ?? (speaker.state === 'alive' || speaker.state === 'suspect' ? 'heard' : 'gone'));
  return state in LINKS ? state : 'unknown';
}

/** A, B … Z, A2: a number would be taken for the node's id. */
const letter = index => String.fromCharCode(65 + (index % 26)) + (index < 26 ? '' : Math.floor(index / 26) + 1);

export function hearing(status, names) {
  const nodes = status.members.filter(({ state }) => state !== 'left').toSorted(byName(names));
  if (nodes.length < 2) return nothing;
  const shown = new Set();
  const cell = (listener, speaker) => {
    if (listener === speaker) return html`<td></td>`;
    const state = link(listener, speaker);
    const [sign, tone, words] = LINKS[state];
    shown.add(state);
    return html`<td><b class=${tone} role="img" aria-label=${words} title=${capital(words)}>${sign}</b></td>`;
  };
  const rows = nodes.map((listener, index) => html`<tr><th scope="row"><small>${letter(index)}</small> ${names.get(listener.id)}</th>${nodes.map(speaker => cell(listener, speaker))}</tr>`);
  return html`<h2>Who hears whom</h2>
    <div class="wide" tabindex="0" role="region" aria-label="Who hears whom"><table class="grid">
      <thead><tr><th>Listens to</th>${nodes.map((speaker, index) => html`<th scope="col" aria-label=${names.get(speaker.id)} title=${names.get(speaker.id)}>${letter(index)}</th>`)}</tr></thead>
      <tbody>${rows}</tbody>
    </table></div>
    <p class="legend" aria-hidden="true">${Object.entries(LINKS).filter(([state]) => shown.has(state)).map(([, [sign, tone, words]]) => html`<span><b class=${tone}>${sign}</b> ${words}</span>`)}</p>`;
}
