// The frame of all pages: who is signed in, which page is open, and its data, asked for again and again while somebody looks.
import { html, nothing, render } from './lit-html.js';
import { Forbidden, SILENT, SignedOut, session, signIn, signOut, write } from './api.js';
import { find, finder } from './finder.js';
import { moment } from './words.js';
import overview from './overview.js';
import events from './events.js';
import blocked from './blocked.js';
import certificates from './certificates.js';
import accounts from './accounts.js';
import tasks from './tasks.js';
import audit from './audit.js';
import settings from './settings.js';
import coordinator from './coordinator.js';

const PAGES = { overview, events, blocked, certificates, accounts, tasks, audit, settings, coordinator };
const LINK = '#sign-in=';
const LATE_MILLIS = 3000; // A frozen node refuses nothing: only its silence tells.
const LOCKED_MILLIS = 300_000; // A locked page may hold secrets, so it is not kept for longer.

let who; // Who is signed in; nobody at first.
let isLocked = false; // Whether that session has ended. The page stays, hidden, with what was typed into it.
let isRefused = false; // Whether it is locked by a refusal that may pass, such as a block. Then it goes on asking.
let page = overview;
let data; // What the open page was last told; none before its first answer.
let toldAt; // When that was.
let problem = ''; // Why nobody is signed in, or the page is not up to date.
let outcome; // What the last act came to: its text, and its tone, good or bad; none while it is under way.
let round = 0; // Grows with each page that is opened and each time it asks: answers to earlier questions are dropped.
let timer;
let forgetting; // The timer that drops a locked page.
let wasDoor = false; // Whether the form that signs in was drawn last.
let sought; // What gets the focus once the page has its data: the thing that the hash names, or the heading.

const underWay = new Set(); // Forms and other calls that wait for their answer.
const isIn = () => who && !isLocked;

/** Empties a form, except for what was typed since it was sent. Returns whether anything was. */
function reset(form, sent) {
  const newer = [...new FormData(form)].filter(([name, value]) => value !== sent.get(name));
  form?.reset();
  newer.forEach(([name, value]) => { form.elements[name].value = value; });
  return newer.length > 0;
}

/** What pages may do beside showing. */
const context = {
  draw,
  refresh,
  get self() {
    return who.name;
  },
  get mayChange() {
    return who.role === 'admin';
  },
  /** Calls a method that changes something, says what came of it, and shows the page anew; a form is emptied when it went well. Returns the error, if any. */
  async act(method, args, words, form) {
    // A second call would be refused as stale although the change was made, or be taken for the wish to overwrite another's change.
    const call = form ?? JSON.stringify([method, args]);
    if (underWay.has(call)) return new Error('It is under way already.');
    underWay.add(call);
    const sent = new FormData(form);
    const pressed = document.activeElement;
    outcome = { text: 'Sending …' }; // Else the success of the act before would be taken for this one's.
    draw();
    let error;
    try {
      outcome = { text: words(await write(method, args)), tone: 'good' };
      if (reset(form, sent)) outcome.text += ' What you have typed since is not sent yet.';
    } catch (refused) {
      outcome = { text: refused instanceof SignedOut ? 'The session had ended: send it again.' : refused.message, tone: 'bad' };
      error = refused;
    }
    underWay.delete(call);
    await refresh();
    if (!pressed.isConnected && document.activeElement === document.body) document.querySelector('.notice button')?.focus({ preventScroll: true });
    return error;
  },
};

/** Drops the page with all that was typed into it or shown once. */
function forget() {
  who = undefined;
  isRefused = false;
  round += 1; // An answer that is still on its way would say that the session is over.
  page.leave?.();
  clearTimeout(timer);
  draw();
}

/** A page that may not even be read any more is locked, as when its session has ended. */
function fail(error) {
  if ((error instanceof SignedOut || error instanceof Forbidden) && !isLocked) {
    isLocked = true;
    forgetting = setTimeout(forget, LOCKED_MILLIS);
    document.querySelector('dialog')?.close();
  }
  if (error instanceof SignedOut || error instanceof Forbidden) isRefused = error instanceof Forbidden;
  problem = error.message;
}

function unlock() {
  isLocked = false;
  isRefused = false;
  clearTimeout(forgetting);
}

async function refresh() {
  clearTimeout(timer);
  round += 1;
  const own = round;
  const late = setTimeout(() => {
    if (own !== round) return;
    problem = SILENT;
    draw();
  }, LATE_MILLIS);
  try {
    const answers = await page.load();
    if (own !== round) return;
    const refused = answers.slice(0, page.needs).find(answer => answer instanceof Error);
    if (refused) throw refused;
    if (isRefused) unlock();
    data = answers;
    toldAt = new Date();
    problem = '';
  } catch (failed) {
    if (own !== round) return;
    fail(failed);
  } finally {
    clearTimeout(late);
  }
  if (isIn() || isRefused) timer = setTimeout(refresh, page.every);
  draw();
}

function open() {
  if (location.hash.startsWith(LINK)) {
    enter({ link: location.hash.slice(LINK.length) });
    history.replaceState(null, '', location.pathname);
    return;
  }
  const [, name, thing = ''] = location.hash.split('/');
  page.leave?.();
  page = Object.hasOwn(PAGES, name) ? PAGES[name] : overview;
  if (thing) {
    sought = thing;
    page.seek?.(thing);
  }
  round += 1;
  data = undefined;
  if (isIn()) problem = ''; // Otherwise it tells why nobody is signed in.
  outcome = undefined;
  document.title = `${page.name} · Agora`;
  if (isIn() || isRefused) refresh();
  draw();
}

/** Opens what was found, also when the hash names it already. */
function go(hash) {
  history.pushState(null, '', hash);
  sought = '';
  open();
}

async function enter(credentials) {
  try {
    const before = isLocked && !credentials.link && who?.name;
    who = await signIn(credentials);
    unlock();
    problem = '';
    if (before === who.name) refresh();
    else open();
    draw();
  } catch (refused) {
    problem = refused.message;
    draw();
  }
}

async function leave() {
  try {
    problem = (await signOut()).warning ?? '';
    forget();
  } catch (failed) {
    if (failed instanceof SignedOut) {
      fail(failed);
      forget();
      return;
    }
    outcome = { text: 'Signing out was not confirmed, so you may still be signed in. Try it again.', tone: 'bad' };
    draw();
  }
}

function dismiss() {
  outcome = undefined;
  draw();
}

const link = ([name, target]) => html`<a href="#/${name}" class=${target === coordinator ? 'sub' : ''}
  aria-current=${target === page ? 'page' : nothing}>${target === coordinator ? 'Cluster › Coordinator' : target.name}</a>`;

/** Whether the status among the page's answers says so. The overview has its own words for it. */
const isOutOfTouch = () => page !== overview && data?.some(({ reads }) => reads && reads !== 'up to date');

const frame = () => html`<nav aria-label="Pages"><b>Agora</b>
    <button class="find" aria-haspopup="dialog" aria-keyshortcuts="Control+K Meta+K" @click=${() => find(draw)}>Find <kbd aria-hidden="true">Ctrl K</kbd></button>
    ${Object.entries(PAGES).map(link)}
    <small>${who.name}${who.role === 'viewer' ? ', who changes nothing' : ''}<br><button class="quiet" @click=${leave}>Sign out</button></small></nav>
  <main>
    <div aria-live="polite">${problem ? html`<p class="notice bad">${problem}${data ? html` <b>What follows is as of ${moment(toldAt)}.</b>` : nothing}</p>` : nothing}${
      outcome ? html`<p class="notice ${outcome.tone}"><button class="quiet" aria-label="Dismiss" @click=${dismiss}>×</button>${outcome.text}</p>` : nothing}</div>
    ${isOutOfTouch() ? html`<p class="notice">This node is out of touch with its cluster. What it shows may be old.</p>` : nothing}
    ${data ? page.view(data, context) : nothing}
  </main>
  ${finder(PAGES, go, draw)}`;

function door() {
  const submit = event => {
    event.preventDefault();
    const { name, password } = event.target.elements;
    enter({ name: name.value.trim(), password: password.value });
  };
  return html`<main class="door"><form @submit=${submit}>
    <h1>Agora</h1>
    <label>Address<input name="name" inputmode="email" autocapitalize="none" spellcheck="false" autocomplete="username" required></label>
    <label>Password<input name="password" type="password" autocomplete="current-password" required></label>
    <button class="go">Sign in</button>
    <p class="said" role="alert">${problem === SILENT ? 'This node does not answer. Try again; the other nodes have this page too.' : problem}</p>
    <small>On the machine of a node, <code>agora ui</code> signs you in.</small>
  </form></main>`;
}

function draw() {
  render(html`${isIn() ? nothing : door()}<div class="frame" ?hidden=${!isIn()}>${who ? frame() : nothing}</div>`, document.body);
  if (!isIn() && !wasDoor) document.querySelector(`.door [name=${who ? 'password' : 'name'}]`).focus(); // What is still being typed may be a secret.
  wasDoor = !isIn();
  if (isIn() && data && sought !== undefined) {
    const target = document.getElementById(`thing-${sought}`) ?? document.querySelector('h1');
    sought = undefined;
    if (target.tabIndex < 0) target.tabIndex = -1;
    target.focus();
  }
}

async function begin() {
  window.addEventListener('hashchange', open);
  // The first click of two may remove its row, and the second would hit the next one.
  window.addEventListener('click', event => {
    if (event.detail > 1 && event.target.closest('.do button, .tools .row button')) event.stopPropagation();
    if (event.detail > 1 && event.target.closest('form button')) event.preventDefault();
  }, true);
  window.addEventListener('keydown', event => {
    if (isIn() && (event.ctrlKey || event.metaKey) && !event.altKey && event.key.toLowerCase() === 'k') {
      event.preventDefault();
      find(draw);
    }
  });
  if (!location.hash.startsWith(LINK)) {
    try {
      who = await session();
    } catch (nobody) {
      problem = nobody instanceof SignedOut ? '' : nobody.message;
    }
  }
  open();
}

begin();
