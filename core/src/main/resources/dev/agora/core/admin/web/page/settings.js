// The settings of this node that are in force, and where each comes from.
import { html } from './lit-html.js';
import { callAll } from './api.js';

let wanted = '';
let isAll = false;

export default {
  name: 'Settings',
  every: 60_000,
  load: () => callAll(['x:Setting/get']),
  view([{ list }], { draw }) {
    const fits = row => `${row.key} ${row.value} ${row.about}`.toLowerCase().includes(wanted.toLowerCase());
    const found = list.filter(row => fits(row) && (isAll || wanted !== '' || row.from !== 'default'));
    const filter = event => {
      wanted = event.target.value;
      draw();
    };
    const toggle = event => {
      isAll = event.target.checked;
      draw();
    };
    return html`<h1>Settings</h1>
      <p class="lead">Of the node that you are on, as it started. They are changed in its file, its environment or its command line; the coordinator is changed live, for all nodes, on its own page.</p>
      <div class="row bar"><input type="search" placeholder="Find a setting" aria-label="Find" .value=${wanted} @input=${filter}>
        <label class="check"><input type="checkbox" .checked=${isAll} @change=${toggle}><span>with defaults</span></label></div>
      <div class="wide"><table class="stacked">
        <thead><tr><th>Setting</th><th>Value</th><th>From</th></tr></thead>
        <tbody>${found.map(row => html`<tr><td class="whole"><code>${row.key}</code><br><small>${row.about}</small></td><td class="value" data-name="Value">${row.value || '–'}</td><td data-name="From">${row.from}</td></tr>`)}</tbody>
      </table></div>`;
  },
};
