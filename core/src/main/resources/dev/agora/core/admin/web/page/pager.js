// A list that the node gives a page at a time (docs/api.md, "Long lists"): the search for it, and the way through its pages.
import { html, nothing } from './lit-html.js';

const ROWS = 100;
const TYPING_MILLIS = 200;

export class Pager {
  #text = '';
  #starts = []; // Where each page after the first one begins, up to the one that is shown.
  #typing;

  /** The arguments that ask for the page to be shown. */
  get args() {
    return { text: this.#text.trim(), from: this.#starts.at(-1) ?? '', limit: ROWS };
  }

  /** Whether an answer has the whole list. */
  isWhole({ next, asked }) {
    return next === null && asked.text === '' && asked.from === '';
  }

  /** Forgets the search, and goes to the page that begins with a name, or to the first one. */
  begin(from) {
    this.#text = '';
    this.#starts = from ? [from] : [];
  }

  /** Searches for a text, from the first page on. */
  find(text) {
    this.#text = text;
    this.#starts = [];
  }

  search(placeholder, refresh) {
    const type = ({ target }) => {
      this.find(target.value);
      clearTimeout(this.#typing);
      this.#typing = setTimeout(refresh, TYPING_MILLIS);
    };
    return html`<div class="row bar"><input type="search" placeholder=${placeholder} aria-label="Find" .value=${this.#text} @input=${type}></div>`;
  }

  /** What stands below the rows of an answer. */
  foot({ list, next, asked }, refresh) {
    const turn = starts => {
      this.#starts = starts;
      refresh();
    };
    const starts = this.#starts;
    const isShown = asked.from === this.args.from; // Else the next page is on its way, and a second click must not count.
    return html`${list.length === 0 && asked.text !== '' ? html`<p class="soft">Nothing fits.</p>` : nothing}
      ${next === null && asked.from === '' ? nothing : html`<div class="row bar">
        <button ?disabled=${asked.from === ''} @click=${() => isShown && turn(starts.slice(0, -1))}>Back</button>
        <button ?disabled=${next === null} @click=${() => isShown && turn([...starts, next])}>Next ${ROWS}</button></div>`}`;
  }
}
