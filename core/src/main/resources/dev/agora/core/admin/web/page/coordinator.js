// Settings › Cluster › Coordinator: what carries events between the nodes, tried and changed while the cluster runs.
import { html, nothing } from './lit-html.js';
import { Stale, Unknown, call, callAll, write } from './api.js';
import { capital, count, nodeNames, number } from './words.js';

const KINDS = {
  Default: ['Built in', 'Zenoh, from node to node; nothing to set up'],
  Zenoh: ['Zenoh', 'the same with settings of your own'],
  Kafka: ['Kafka', 'Redpanda too'],
  Nats: ['NATS', 'a NATS server or cluster'],
  Redis: ['Redis', 'one server'],
  RedisSentinel: ['Redis Sentinel', 'with fail-over'],
  RedisCluster: ['Redis Cluster', 'spread over nodes'],
  Disabled: ['None', 'nodes call each other, a little slower'],
};
const ORDER = Object.keys(KINDS);
const KEPT = '***'; // Stands for a secret that is stored, in both directions.
const ITEM = /(?:[\w+-]+:\/\/[^\s;@/]*@)?[^\s,;]+/g; // One of a list; the password in a URL may have commas.

let chosen; // The type that the form shows in place of the one in use.
let said = nothing; // What came of the last trial or switch.
let progress; // How far the nodes are while a switch is under way.
let basis; // The coordinator as it was when editing began: the form keeps showing it, and sends its state.
let newest; // The coordinator as it was told last.

const place = type => (ORDER.indexOf(type) < 0 ? ORDER.length : ORDER.indexOf(type));
const words = key => capital(key.replace(/[A-Z]/g, letter => ` ${letter.toLowerCase()}`).replace(/\b(tls|url|urls|id|ca)\b/gi, word => word.toUpperCase()));

const stages = (nodes, epochBefore) => nodes.map(row => (row.epoch > epochBefore ? row : { node: row.node, stage: 'not yet' }));
const refusals = reasons => Object.entries(reasons ?? {}).map(([node, reason]) => `Node ${node}: ${reason}. `);

const isList = type => type === 'list' || type === 'addresses';

function range({ type, minimum, maximum, unit, default: usual }) {
  const unset = usual === '' ? '' : ` ${usual.match(/^\d+$/) ? number(usual) : usual} when empty.`;
  const isNumber = type === 'number' || type === 'duration';
  return `${isNumber ? ` ${number(minimum)} to ${number(maximum)} ${unit}.` : ''}${unset}`;
}

function field(property, fields) {
  const { key, type, secret, required, doc } = property;
  const value = fields[key] ?? '';
  const help = html`<small id="help-${key}">${doc}.${range(property)}</small>`;
  if (property.localOnly) return html`<p>${words(key)}: set <code>coordinator.${key}</code> on each node. ${help}</p>`;
  if (type === 'flag') {
    return html`<label class="check"><input type="checkbox" name=${key} ?checked=${(value.trim() || property.default).toLowerCase() === 'true'}
      aria-describedby="help-${key}"><span>${words(key)}</span>${help}</label>`;
  }
  const hint = secret && value === KEPT ? 'stored; type to replace it' : '';
  const input = type === 'choice'
    ? html`<select name=${key} aria-describedby="help-${key}">
        ${property.default === '' ? html`<option value="">none</option>` : nothing}
        ${property.choices.map(choice => html`<option ?selected=${choice.toLowerCase() === (value.trim() || property.default).toLowerCase()}>${choice}</option>`)}</select>`
    : type === 'pem' || value.includes('\n')
    ? html`<textarea name=${key} rows="3" spellcheck="false" placeholder=${hint} .value=${value === KEPT ? '' : value} aria-describedby="help-${key}"></textarea>`
    : html`<input name=${key} type=${secret ? 'password' : 'text'} autocomplete=${secret ? 'new-password' : 'off'} spellcheck="false" ?required=${required && value !== KEPT}
        inputmode=${type === 'number' || type === 'duration' ? 'numeric' : 'text'} placeholder=${hint}
        .value=${value === KEPT ? '' : isList(type) ? value.replaceAll(';', ', ') : value} aria-describedby="help-${key}">`;
  const removal = html`<label class="check"><input type="checkbox" name="remove ${key}"><span>Remove the stored “${words(key)}”</span></label>`;
  return html`<label>${words(key)}${isList(type) && property.maximum > 1 ? html`<small>several with a comma</small>` : nothing}${input}${help}</label>
    ${value === KEPT && !required ? removal : nothing}`;
}

/** What the form says, as the API takes it; what is empty stays at its default. */
function given(form, type, fields) {
  const values = {};
  for (const property of type.properties.filter(({ localOnly }) => !localOnly)) {
    const input = form.elements[property.key];
    if (property.type === 'flag') {
      if (String(input.checked) !== property.default) values[property.key] = String(input.checked);
    } else if (input.value.trim() !== '') {
      values[property.key] = isList(property.type) ? (input.value.match(ITEM) ?? []).join(';') : input.value.trim();
    } else if (fields[property.key] === KEPT && !form.elements[`remove ${property.key}`]?.checked) {
      values[property.key] = KEPT;
    }
  }
  return { type: type.type, fields: values };
}

/** Once secrets are stored, the page does not keep them. */
function emptySecrets(form, type) {
  for (const input of form.elements) {
    if (type.properties.some(({ key, secret }) => secret && key === input.name)) input.value = '';
    if (input.name.startsWith('remove ')) input.checked = false; // Else the next switch would remove the new one.
  }
}

async function test(form, type, fields, draw) {
  const trying = html`<span>Trying …</span>`;
  said = trying;
  draw();
  let verdict;
  try {
    const result = await call('x:Coordinator/test', given(form, type, fields));
    const last = result.steps.at(-1);
    const took = result.steps.reduce((sum, step) => sum + step.millis, 0);
    const limit = result.smallLimitBytes ? ` It takes at most ${number(result.smallLimitBytes)} bytes at once; larger frames travel by node calls, which is slower.` : '';
    verdict = result.works
      ? html`<b>Works.</b> ${capital(count(result.steps.length))} steps in ${number(took)} ms from this node: ${result.steps.map(step => step.step).join(', ')}.${limit}`
      : html`<b class="bad">Does not work.</b> ${capital(last.step)}: ${last.trouble}`;
  } catch (refused) {
    verdict = html`<b class="bad">Not tried.</b> ${refused.message}`;
  }
  if (said === trying) said = verdict; // Else it is about values that the form no longer has.
  draw();
}

async function change(form, type, fields, before, { draw, refresh }) {
  said = html`<span>Switching; nothing is lost meanwhile.</span>`;
  progress = [];
  draw();
  const watch = setInterval(async () => {
    const [now] = await callAll(['x:Coordinator/get']);
    if (!(now instanceof Error) && progress) {
      progress = stages(now.nodes, before.epoch ?? 0);
      draw();
    }
  }, 500);
  let outcome;
  let isInUse = false;
  let isOvertaken = false; // Whether the answer has said why the state is another one now.
  try {
    const result = await write('x:Coordinator/set', { ...given(form, type, fields), ifInState: before.state });
    isInUse = result.outcome !== 'rolled back';
    isOvertaken = !isInUse;
    if (isInUse) emptySecrets(form, type);
    outcome = {
      switched: html`<b>Done.</b> All nodes use it.`,
      unchanged: html`It is in use like that already.`,
      'rolled back': html`<b class="bad">Rolled back;</b> everything is as before. ${refusals(result.reasons)}`,
    }[result.outcome];
  } catch (refused) {
    isOvertaken = refused instanceof Stale;
    outcome = html`<b class="bad">${refused instanceof Unknown ? 'Outcome unknown' : 'Not switched'}.</b> ${refused.message}`;
  } finally {
    clearInterval(watch);
    progress = undefined;
  }
  await refresh();
  said = outcome;
  if (isInUse) {
    chosen = undefined;
    basis = undefined;
  } else if (basis && isOvertaken) {
    basis = { ...basis, state: newest.state, epoch: newest.epoch }; // Its type and fields would overwrite what was typed.
  }
  draw();
}

/** What this page did not ask for: a switch that somebody else has begun, or the last one if it was rolled back. */
function elsewhere({ target, last, nodes }, names) {
  if (target) {
    return html`<p class="notice">A switch to ${KINDS[target['@type']]?.[0] ?? target['@type']} is under way.</p>${steps(stages(nodes, target.epoch - 1), names)}`;
  }
  return last?.outcome === 'rolled back' ? html`<p class="notice">The last switch was rolled back. ${refusals(last.reasons)}</p>` : nothing;
}

function steps(rows, names) {
  return html`<ol class="steps">${rows.map(row => html`<li class=${row.stage === 'in use' ? 'done' : ''}>${names.get(row.node) ?? row.node}: ${row.stage}${row.reason ? `, ${row.reason}` : ''}</li>`)}</ol>`;
}

export default {
  name: 'Coordinator',
  every: 5000,
  load: () => callAll(['x:Coordinator/list'], ['x:Coordinator/get'], ['x:Cluster/get']),
  leave() {
    basis = undefined;
    chosen = undefined;
    if (!progress) said = nothing;
  },
  view([types, latest, status], context) {
    const { draw, mayChange } = context;
    newest = latest;
    const now = basis ?? latest;
    const names = nodeNames(status.members);
    const usable = types.list.filter(type => type.type).toSorted((one, other) => place(one.type) - place(other.type));
    const inUse = usable.find(type => type.active)?.type ?? status.coordinator.type; // This node may lack its jar.
    const isCalled = (each, name) => each.type === name || each.aliases.includes(name);
    const type = usable.find(each => isCalled(each, chosen ?? now['@type'] ?? inUse)) ?? usable[0];
    const fields = isCalled(type, now['@type']) ? now.fields : {};
    const isMain = property => property.required || property.key in fields || property === type.properties[0] || property.key.startsWith('auth');
    // An input that is drawn again in the same place keeps what was typed. So each property of each kind has a place of its own.
    const inputs = fits => usable.map(each => (each === type ? each.properties.map(property => (fits(property) ? field(property, fields) : nothing)) : nothing));
    const choose = event => {
      chosen = event.target.value;
      said = nothing;
      draw();
    };
    const edit = ({ target }) => {
      if (mayChange) basis ??= latest;
      if (progress || target.name === '@type') return;
      said = nothing;
      draw();
    };
    const submit = event => {
      event.preventDefault();
      if (event.submitter.value === 'test') test(event.target, type, fields, draw);
      else if (!progress) change(event.target, type, fields, now, context);
    };
    return html`<h1>Coordinator</h1>
      <p class="lead">Carries what happens on one node to all others, on the topic <code>stwt.agora</code>. Without it nodes tell each other directly, a little slower.
        In use: ${KINDS[inUse]?.[0] ?? inUse}${status.coordinator.state === 'off' ? '' : `, ${status.coordinator.state}`}.</p>
      ${status.coordinator.remark ? html`<p class="notice">Remark: ${status.coordinator.remark}.</p>` : nothing}
      ${latest.problem ? html`<p class="notice bad">The stored coordinator cannot be read: ${latest.problem}.</p>` : nothing}
      <form @submit=${submit} @input=${edit}>
        <fieldset class="kinds"><legend>Kind</legend>${usable.map(each => html`<label><input type="radio" name="@type" value=${each.type}
          .checked=${each.type === type.type} @change=${choose}>${KINDS[each.type]?.[0] ?? each.type}
          <small>${each.active ? 'in use' : KINDS[each.type]?.[1] ?? each.jar.split('/').at(-1)}</small></label>`)}</fieldset>
        ${types.list.filter(each => each.broken).map(each => html`<p class="notice">${each.broken}</p>`)}
        <fieldset class="plain" ?disabled=${!mayChange}>
          ${inputs(isMain)}
          ${type.properties.every(isMain) ? nothing : html`<details><summary>More settings</summary><div class="more">${inputs(property => !isMain(property))}</div></details>`}
          <div class="row"><button name="do" value="test">Test connection</button><button class="go" name="do" value="set">Switch all nodes</button></div>
        </fieldset>
      </form>
      <p class="said" role="status">${said}</p>
      ${progress ? steps(progress, names) : said === nothing || latest.target ? elsewhere(latest, names) : nothing}
      <h2>Plug-ins of this node</h2>
      <div class="wide"><table>
        <thead><tr><th>Type</th><th>Found in</th></tr></thead>
        <tbody>${usable.filter(each => each.jar).map(each => html`<tr><td>${each.type}</td><td><code>${each.jar}</code></td></tr>`)}</tbody>
      </table></div>`;
  },
};
