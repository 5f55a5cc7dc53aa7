// Who has mail here, and what each may do.
import { html, nothing } from './lit-html.js';
import { repeat } from './directives/repeat.js';
import { Stale, Unknown, callAll } from './api.js';
import { Pager } from './pager.js';
import { capital, moment, plural, size } from './words.js';

const GIB = 2 ** 30;
const pager = new Pager();

let open; // The address whose row is open.
let isSought = false; // Whether a link named the open account, which may stand on a later page.
let shown; // The app password or token that was just made; forgotten when its row closes.
let basis; // The open account as it was when typing began: the forms keep showing it, and send its state.
let newest; // The open account as it was told last.
let taken; // An alias that could not be added, and the account that has it.

/** The alias as it is stored, and its account; none when no account has it as an alias. */
async function holder(typed) {
  const [found] = await callAll(['x:Account/get', { text: typed, local: true }]).catch(failed => [failed]); // The refusal is shown already.
  return (found.list ?? []).flatMap(({ address, aliases }) => aliases.map(alias => ({ alias, from: address }))).find(({ alias }) => alias === typed.toLowerCase());
}

const isEdited = () => [...document.querySelectorAll('.tools > form input')].some(input => input.value !== input.defaultValue);

function closeEditor() {
  shown = undefined;
  basis = undefined;
  taken = undefined;
}

/** The app passwords of the open account, and the forms that make one or a token. */
function keys(address, passwords, { act, mayChange }) {
  const make = (method, read, what) => event => {
    event.preventDefault();
    const args = { address, ...read(event.target.elements) };
    act(method, args, made => {
      shown = { address, name: args.name, what: what(args), secret: made.password ?? made.value };
      return `${shown.what} is made.`;
    }, event.target);
  };
  const remove = name => act('x:AppPassword/remove', { address, name }, () => {
    if (shown?.name === name) shown = undefined;
    return `The app password “${name}” is removed; its sessions ended.`;
  });
  const table = list => html`<table><thead><tr><th>Name</th><th>Made</th>${mayChange ? html`<td></td>` : nothing}</tr></thead>
    <tbody>${repeat(list, ({ name }) => name, ({ name, created }) => html`<tr><td>${name}</td><td>${moment(created)}</td>
      ${mayChange ? html`<td class="do"><button aria-label="Remove ${name}" @click=${() => remove(name)}>Remove</button></td>` : nothing}</tr>`)}</tbody></table>`;
  return html`<section class="keys" aria-label="App passwords and tokens">
    <p><b>App passwords</b><br><small>One for each device, good for mail alone. They stay when the password is changed.</small></p>
    ${passwords?.list?.length ? table(passwords.list) : html`<p class="soft">${passwords ? passwords.message ?? 'There are none.' : 'Asking…'}</p>`}
    ${mayChange ? html`
      <form class="line" @submit=${make('x:AppPassword/add', form => ({ name: form.device.value.trim() }), ({ name }) => `The app password “${name}”`)}>
        <label>New app password for<input name="device" required maxlength="64" autocomplete="off" placeholder="phone"></label><button>Make app password</button></form>
      <form class="line" @submit=${make('x:Account/issueToken', form => ({ days: Number(form.days.value) }), ({ days }) => `The token for ${plural(days, 'day')}`)}>
        <label>Token for a program, good for days<input name="days" type="number" min="1" max="3650" value="90" required></label><button>Make token</button></form>
      <div role="status">${shown?.address === address
        ? html`<p class="notice good">${shown.what}. Copy it now: it is not shown again.<code class="secret">${shown.secret}</code></p>` : nothing}</div>` : nothing}
  </section>`;
}

function editor(account, passwords, context) {
  const { act, draw, self } = context;
  const { address, state } = account;
  const send = async (method, args, done, form) => {
    taken = undefined;
    const error = await act(`x:Account/${method}`, { address, ifInState: state, ...args }, ({ warning }) => (warning ? `${done} But ${warning}.` : done), form);
    if (!error || error instanceof Stale || error instanceof Unknown) basis = isEdited() ? newest : undefined;
    draw();
    return error;
  };
  const addAlias = async event => {
    event.preventDefault();
    const alias = event.target.elements.alias.value.trim();
    const error = await send('setAlias', { alias, present: true }, 'The alias is there.', event.target);
    if (!error || error instanceof Stale) return;
    const other = await holder(alias);
    if (open === address && other?.from !== address) taken = other;
    draw();
  };
  // Mail would bounce between taking it away there and adding it here.
  const move = ({ alias, from }) => html`<div class="row">${alias} is an alias of ${from}.
    <button @click=${() => send('setAlias', { alias, from, present: true }, `Mail for ${alias} comes here now.`, document.querySelector('form.alias'))}>Move it here</button></div>`;
  const rename = async to => {
    if (await send('rename', { to }, `The account is ${to} now; ${address} is an alias.`)) return;
    open = to;
    isSought = true;
    pager.begin();
    closeEditor();
    context.refresh();
  };
  const on = (method, read, done) => event => {
    event.preventDefault();
    send(method, read(event.target.elements), done, event.target);
  };
  const remove = event => {
    event.preventDefault();
    if (event.target.elements.sure.value === address) send('delete', {}, `${address} and its mail are deleted.`);
  };
  return html`
    <form class="line" @submit=${on('setPassword', form => ({ password: form.password.value }), 'The password is changed; its sessions ended. App passwords stay.')}>
      <label>New password<input type="password" name="password" autocomplete="new-password" required minlength="8"></label><button>Change</button></form>
    <form class="line" @submit=${on('setQuota', form => ({ octets: Math.round(Number(form.quota.value) * GIB) }), 'The quota is set.')}>
      <label>Quota in GiB, 0 for none<input class="short" name="quota" type="number" min="0" step="any" required value=${Number((account.quota / GIB).toPrecision(6))}></label><button>Set</button></form>
    <form class="line alias" @submit=${addAlias} @input=${() => { taken = undefined; draw(); }}>
      <label>Another address<input inputmode="email" autocapitalize="none" spellcheck="false" name="alias" required></label><button>Add</button></form>
    ${taken ? move(taken) : nothing}
    ${repeat(account.aliases, alias => alias, alias => html`<div class="row">${alias}${address === self ? nothing : html`<button aria-label="Rename to ${alias}" @click=${() => rename(alias)}>Rename to this</button>`}
      <button aria-label="Take away ${alias}" @click=${() => send('setAlias', { alias, present: false }, `${alias} is gone.`)}>Take away</button></div>`)}
    ${address === self ? html`<p class="soft">This is your own account. Another administrator, or the command line, can rename it, take its role away, disable it or delete it.</p>` : html`
    <div class="row"><span>May</span>${[['none', 'only use mail'], ['viewer', 'see this interface'], ['admin', 'change everything']].map(([role, words]) => html`
      <button aria-pressed=${account.role === role} @click=${() => send('setRole', { role }, 'The role is set.')}>${words}</button>`)}</div>
    <div class="row"><button @click=${() => send(account.disabled ? 'enable' : 'disable', {}, account.disabled ? `${address} may log in again.` : `${address} may not log in; mail still comes.`)}>
      ${account.disabled ? 'Let it log in again' : 'Do not let it log in'}</button></div>`}
    ${keys(address, passwords, context)}
    ${address === self ? nothing : html`<form class="line" @submit=${remove}><label>Delete it with all its mail: type the address<input name="sure" autocomplete="off" required pattern=${address.replace(/[.*+?^${}()|[\]\\/]/g, '\\$&')}></label>
      <button class="danger">Delete for good</button></form>`}`;
}

export default {
  name: 'Accounts',
  every: 5000,
  async load() {
    const address = open;
    const asked = pager.args;
    const [status, accounts, passwords] = await callAll(['x:Cluster/get'], ['x:Account/get', { ...asked, local: true }], ...(address ? [['x:AppPassword/get', { address, local: true }]] : []));
    const isLater = isSought && accounts.next && !accounts.list.some(account => account.address === address);
    isSought = false;
    if (!isLater) return [Object.assign(accounts, { asked }), new Map([[address, passwords]]), status]; // The frame reads the status.
    pager.begin(address);
    return this.load();
  },
  seek(thing) {
    open = new URLSearchParams(`address=${thing}`).get('address'); // Decodes, and takes a malformed escape as it is.
    isSought = true;
    pager.begin();
  },
  leave: closeEditor,
  view([accounts, passwords], context) {
    const { act, draw, refresh, mayChange } = context;
    newest = accounts.list.find(account => account.address === open);
    const add = event => {
      event.preventDefault();
      const { address, password } = event.target.elements;
      const name = address.value.trim();
      act('x:Account/add', { address: name, password: password.value }, () => `${name} is there.`, event.target);
    };
    const opening = mayChange ? 'Change' : 'App passwords';
    const toggle = address => {
      open = open === address ? undefined : address;
      closeEditor();
      draw();
      refresh();
    };
    return html`<h1>${pager.isWhole(accounts) ? capital(plural(accounts.list.length, 'account')) : 'Accounts'}</h1>
      <p class="lead">They log in by IMAP and JMAP on any node.</p>
      ${mayChange ? html`<form class="line" @submit=${add}>
        <label>Address<input name="address" inputmode="email" autocapitalize="none" spellcheck="false" required placeholder="ada@example.org"></label>
        <label>Password<input name="password" type="password" autocomplete="new-password" required minlength="8"></label>
        <button class="go">Add</button>
      </form>` : nothing}
      ${pager.search('Find an address', refresh)}
      <div class="wide"><table class="stacked">
        <thead><tr><th>Address</th><th>May</th><th class="num">Mail</th><th class="num">Quota</th><th>Also</th><th></th></tr></thead>
        <tbody>${repeat(accounts.list, account => account.address, account => html`<tr>
          <td class="whole">${account.address}</td><td data-name="May"><div>${account.disabled ? html`<b class="warn">not log in</b>` : { none: 'only use mail', viewer: 'see this interface', admin: 'administer' }[account.role]}
            ${account.shares?.map(({ address, sharing }) => html`<br><small>${sharing === 'READ' ? 'read' : 'read and change'} ${address}</small>`)}</div></td>
          <td class="num" data-name="Mail">${size(account.octets)}</td><td class="num" data-name="Quota">${account.quota === 0 ? 'none' : size(account.quota)}</td><td data-name=${account.aliases.length === 0 ? nothing : 'Also'}>${account.aliases.join(', ')}</td>
          <td class="do"><button id="thing-${encodeURIComponent(account.address)}" aria-label="${opening} ${account.address}" aria-expanded=${open === account.address} @click=${() => toggle(account.address)}>${opening}</button></td></tr>
          ${open === account.address ? html`<tr class="open"><td class="whole" colspan="6"><div class="tools" @input=${({ target }) => { if (!target.closest('.keys')) basis ??= account; }}>
            ${mayChange ? editor(basis ?? account, passwords.get(open), context) : keys(open, passwords.get(open), context)}</div></td></tr>` : nothing}`)}</tbody>
      </table></div>
      ${pager.foot(accounts, refresh)}`;
  },
};
