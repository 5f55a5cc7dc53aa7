// Numbers, times and nodes as people read them.

const WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten', 'eleven', 'twelve'];
const KIB = 1024;
const UNITS = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB'];

export const number = value => Math.round(value).toLocaleString('en').replaceAll(',', '\u202f');

/** A small count as a word: three; larger ones in digits. */
export const count = value => WORDS[value] ?? number(value);

export const capital = text => text.charAt(0).toUpperCase() + text.slice(1);

export const plural = (value, one, many = one + 's') => `${count(value)} ${value === 1 ? one : many}`;

export function size(bytes) {
  const unit = bytes < KIB ? 0 : Math.min(UNITS.length - 1, Math.floor(Math.log(bytes) / Math.log(KIB)));
  const value = bytes / KIB ** unit;
  return `${value < 10 && unit > 0 ? value.toFixed(1) : number(value)} ${UNITS[unit]}`;
}

/** The time of day, with the date when it was not today. */
export function moment(instant) {
  const then = new Date(instant);
  const clock = then.toLocaleTimeString('en-GB');
  return then.toDateString() === new Date().toDateString()
    ? clock
    : `${then.toLocaleDateString('en-GB', { day: 'numeric', month: 'short', year: 'numeric' })}, ${clock.slice(0, 5)}`;
}

/** How long it is from one moment to another: 48 s, 5 min, 3 h, 12 days. */
export function span(from, to) {
  const seconds = Math.max(0, Math.round((new Date(to) - new Date(from)) / 1000));
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  if (seconds < 172800) return `${Math.floor(seconds / 3600)} h`;
  return `${Math.floor(seconds / 86400)} days`;
}

/** A text of the server, in which nodes have their ids, with their names. */
export const named = (text, names) => text.replace(/\bnode (\d+)/g, (whole, id) => names.get(Number(id)) ?? whole);

/** Orders nodes by their names. */
export const byName = names => (one, other) => names.get(one.id).localeCompare(names.get(other.id), 'en', { numeric: true });

/** Names of nodes by id: the host, with the port where several nodes run on one host. */
export function nodeNames(members) {
  const host = member => member.rpc.replace(/:\d+$/, '');
  const hosts = members.map(host);
  const isAlone = name => hosts.indexOf(name) === hosts.lastIndexOf(name);
  return new Map(members.map(member => [member.id, isAlone(host(member)) ? host(member) : member.rpc]));
}
