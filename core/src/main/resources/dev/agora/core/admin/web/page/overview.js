// The first page: is mail flowing, who lives, what the loss of one more node would mean.
import { html, nothing } from './lit-html.js';
import { callAll } from './api.js';
import { byName, capital, count, moment, named, nodeNames, number, plural, span } from './words.js';
import { plot } from './plot.js';

/** Nobody misses a node that has left, or a front end that was stopped. */
const isRetired = member => member.state === 'left' || (member.replica === 'none' && member.state === 'stopped');
const isGone = member => (member.state === 'down' || member.state === 'stopped') && !isRetired(member);

const isTroubled = ({ state }) => state === 'degraded' || state === 'down';

/** One sentence that answers the question, and one for each thing that is wrong. */
export function headline(status) {
  const gone = status.members.filter(isGone).length;
  const joining = status.mail.causes.some(cause => cause.kind === 'joining');
  return [
    status.mail.taken ? 'Mail is flowing.' : joining ? 'This node is joining its cluster.' : 'New mail waits.',
    status.otherCluster && 'Two clusters have met.',
    gone > 0 && `${capital(plural(gone, 'node is', 'nodes are'))} down.`,
    isTroubled(status.coordinator) && `${coordinatorName(status)} is ${status.coordinator.state}.`,
  ].filter(Boolean).join(' ');
}

const READS = { 'may be old': 'Mail that is read here may be old.', refused: 'Mail is not read here meanwhile.' };

const coordinatorName = status => (status.coordinator.type === 'Default' ? 'The built-in coordinator' : status.coordinator.type);

/** What stands behind the headline, sentence by sentence. */
export function details(status, names) {
  const sentences = status.mail.causes.map(cause => `${capital(named(cause.reason, names))}, since ${moment(cause.since)}.`);
  for (const member of status.members.filter(isGone)) {
    sentences.push(`${names.get(member.id)} has been ${member.state}${member.since ? ` since ${moment(member.since)}` : ''}.`);
  }
  sentences.push(quorum(status));
  if (status.reads in READS && status.voters.length > 0) sentences.push(READS[status.reads]);
  if (isTroubled(status.coordinator)) {
    const { since, reason } = status.coordinator;
    sentences.push(`Since ${moment(since)} notifications go from node to node, a little slower: ${named(reason, names)}.`);
  }
  return sentences.join(' ');
}

function quorum({ voters, quorum: { live, needed, spare } }) {
  if (voters.length === 0) return 'It is in no cluster yet.';
  if (voters.length === 1) return 'There is one voter; without it, no mail is taken.';
  const living = `${capital(count(live))} of ${count(voters.length)} voters live`;
  if (live < needed) return `${living}, ${count(needed)} are needed.`;
  if (spare === 0 && live > needed) return `${living}, but not all keep up, have room and have all mail: none of the others may fail.`;
  return spare === 0 ? `${living}; the loss of one more would stop new mail.` : `${living}; ${count(spare)} may fail.`;
}

function part(member, status) {
  if (member.state !== 'alive') return `${member.state}${member.since ? ` for ${span(member.since, status.time)}` : ''}`;
  if (member.id === status.leader) return 'leads';
  return member.replica === 'none' ? 'front end' : member.replica === 'voter' ? 'follows' : 'follows, no vote';
}

/** Gossip tells how far a node is a heartbeat or two late. So a live one is behind only by what another had applied that long ago. */
const GOSSIP_MILLIS = 2500;
let newest = []; // The highest index of any node at each look since then, the oldest first.

function noteNewest(status) {
  const at = Date.parse(status.time);
  const recent = newest.filter(look => at - look.at <= GOSSIP_MILLIS && look.at < at);
  newest = [...recent, { at, index: Math.max(...status.members.filter(member => !isRetired(member)).map(member => member.appliedIndex ?? 0)) }];
}

function card(member, status, names) {
  const silence = status.troubles.find(({ node, kind }) => node === member.id && kind === 'node');
  // Gossip cuts a long reason short, and the remedy comes last.
  const busFault = status.troubles.find(({ node, kind }) => node === member.id && kind === 'coordinator')?.reason ?? (member.coordinatorReason && `coordinator: ${member.coordinatorReason}`);
  const isLate = status.troubles.some(({ node, kind }) => node === member.id && kind === 'answer');
  const tone = { alive: isLate ? 'warn' : '', suspect: 'warn' }[member.state] ?? 'bad';
  const { index } = member.state === 'alive' ? newest[0] : newest.at(-1);
  const behind = Math.max(0, index - member.appliedIndex);
  const { vitals } = member;
  const facts = [
    member.appliedIndex !== undefined && ['Applied', number(member.appliedIndex)],
    member.appliedIndex !== undefined && ['Entries behind', number(behind)],
    member.state === 'alive' && vitals && ['Sessions', number(vitals.sessions)],
    member.state === 'alive' && vitals?.diskTotal && ['Disk free', `${Math.floor((100 * vitals.diskFree) / vitals.diskTotal)} %`],
    member.state === 'alive' && vitals && ['Runs for', span(vitals.started, status.time)],
    ['Version', member.version],
  ].filter(Boolean);
  return html`<article class="card ${tone}" id="thing-${member.id}">
    <header><i class="dot"></i><h3>${names.get(member.id)}</h3><span>${isLate ? 'does not answer' : part(member, status)}</span></header>
    <p class="id">node ${member.id}${member.id === status.node ? ', this one' : ''}</p>
    ${silence ? html`<p class="why">${capital(named(silence.reason, names))}.</p>` : nothing}
    ${member.state === 'alive' && !vitals && !isLate ? html`<p class="id">It has not said lately how it is.</p>` : nothing}
    ${busFault ? html`<p class="why">${capital(named(busFault, names))}.</p>` : nothing}
    <dl>${facts.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>
  </article>`;
}

function plots(history) {
  if (history instanceof Error) return html`<p class="soft">${history.message}</p>`;
  const shown = (value, unit = '') => value?.toFixed(1).concat(unit) ?? '–';
  const rate = (what, values) => html`<article class="card">
    <strong>${shown(values.at(-1))}</strong> <small>${what} a second, all nodes together</small>
    ${plot(`${capital(what)} a second`, [values])}
  </article>`;
  const latency = (what, until, median, high) => html`<article class="card">
    <strong>${shown(median.findLast(value => value !== null), ' ms')}</strong> <small>until ${until}, median; above it 99 of 100</small>
    ${plot(`Latency of ${what} in milliseconds`, [median, high])}
  </article>`;
  return html`<section class="plots">
    ${rate('messages', history.messagesPerSecond)}
    ${latency('deliveries', 'this node answers a delivery', history.deliveryMedianMillis, history.deliveryHighMillis)}
    ${rate('notifications', history.eventsPerSecond)}
    ${latency('notifications', 'this node knows what another did', history.latencyMedianMillis, history.latencyHighMillis)}
  </section>`;
}

function happened({ list }, names) {
  if (list.length === 0) return html`<p class="soft">Nothing since this node started.</p>`;
  const sentence = row => named(row.node === undefined ? capital(row.text) : `node ${row.node} ${row.text}`, names);
  return html`<table class="log">
    <tbody>${list.slice(0, 20).map(row => html`<tr><td><time>${moment(row.at)}</time></td><td>${sentence(row).replace(/\.?$/, '.')}</td></tr>`)}</tbody>
  </table>`;
}

export default {
  name: 'Overview',
  every: 350, // A silent node shows after three looks, which are just over a second.
  needs: 2, // Of the answers: the page does without its plots.
  load: () => callAll(['x:Cluster/get'], ['x:Happening/get'], ['x:History/get']),
  view([status, happenings, history]) {
    noteNewest(status);
    const names = nodeNames(status.members);
    const members = status.members.filter(member => !isRetired(member)).toSorted(byName(names));
    return html`<h1>${headline(status)}</h1>
      <p class="lead">${details(status, names)}</p>
      ${status.otherCluster ? html`<p class="notice bad">${capital(named(status.otherCluster, names))}.</p>` : nothing}
      ${status.warnings.map(warning => html`<p class="notice">${capital(named(warning, names))}.</p>`)}
      <section class="nodes" aria-label="Nodes">${members.map(member => card(member, status, names))}</section>
      <h2>The last fifteen minutes</h2>
      ${plots(history)}
      <h2>What happened</h2>
      ${happened(happenings, names)}`;
  },
};
