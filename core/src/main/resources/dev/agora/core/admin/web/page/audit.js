// Who changed what.
import { html, nothing } from './lit-html.js';
import { callAll } from './api.js';
import { moment, named, nodeNames } from './words.js';

export default {
  name: 'Audit',
  every: 5000,
  load: () => callAll(['x:Audit/get'], ['x:Cluster/get']),
  view([{ list }, status]) {
    const names = nodeNames(status.members);
    const row = ({ at, node, who, deed, refusal }) => html`<tr><td><time>${moment(at)}</time></td><td>${who}<br><small>on ${names.get(node) ?? `node ${node}`}</small></td>
      <td class="whole">${named(deed, names)}${refusal ? html`<br><b class="bad">error:</b> ${named(refusal, names)}` : nothing}</td></tr>`;
    return html`<h1>Audit</h1>
      <p class="lead">Who changed what, on any node, in the page or on the command line. The last 1000 changes are kept.</p>
      ${list.length === 0 ? html`<p class="soft">Nothing was changed yet.</p>` : html`<div class="wide"><table class="stacked">
        <thead><tr><th>When</th><th>Who</th><th>What</th></tr></thead>
        <tbody>${list.map(row)}</tbody>
      </table></div>`}`;
  },
};
