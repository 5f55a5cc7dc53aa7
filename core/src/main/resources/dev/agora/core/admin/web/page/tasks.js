// What the cluster does by itself, and who does it.
import { html } from './lit-html.js';
import { callAll } from './api.js';
import { moment, nodeNames, number, span } from './words.js';

const ABOUT = {
  'purge.stores': 'removes small objects whose time is over',
  'purge.accounts': 'forgets after a month what was deleted',
  'acme.renew': 'renews certificates in time',
  'metrics.calculate': 'measures the cluster',
  'metrics.push': 'sends metrics to a collector; each node does so for itself, and shows only its own runs',
};

const took = millis => (millis === undefined ? '–' : millis < 10_000 ? `${number(millis)} ms` : span(0, millis));

export default {
  name: 'Tasks',
  every: 3000,
  load: () => callAll(['x:Task/get'], ['x:Cluster/get']),
  view([{ list }, status]) {
    const names = nodeNames(status.members);
    const ended = ({ task, lastRun }) => {
      if (!lastRun) return task === 'metrics.push' ? 'not here yet' : 'not yet';
      return lastRun.state === 'failed' ? html`<b class="bad">failed:</b> ${lastRun.words}` : lastRun.words ?? 'is running';
    };
    const holder = ({ task, candidates, node }) => {
      if (candidates.length === 0) return html`<b class="warn">no node that may run it is alive</b>`;
      const name = id => names.get(id) ?? id;
      if (task === 'metrics.push') return candidates.map(name).join(', ');
      return node === undefined ? 'nobody yet' : name(node);
    };
    return html`<h1>Tasks</h1>
      <p class="lead">What the cluster does by itself. One node at a time holds a task; another takes over when it goes.</p>
      <div class="wide"><table class="stacked">
        <thead><tr><th>Task</th><th>Held by</th><th>Since</th><th>Last run</th><th>Took</th><th>How it ended</th></tr></thead>
        <tbody>${list.map(task => html`<tr><td>${task.task}<br><small>${ABOUT[task.task]}</small></td>
          <td data-name="Held by">${holder(task)}</td><td data-name="Since">${task.since ? moment(task.since) : '–'}</td>
          <td data-name="Last run">${task.lastRun ? moment(task.lastRun.began) : '–'}</td><td data-name="Took">${took(task.lastRun?.tookMillis)}</td><td data-name="How it ended">${ended(task)}</td></tr>`)}</tbody>
      </table></div>`;
  },
};
