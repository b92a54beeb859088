// The search in the header: its button, the key "/", and the dialog with the results.

import "./menu.js";
import { h, morph } from "./dom.js";
import { Refusal } from "./node.js";
import { ROOT } from "./root.js";
import { SOURCES, clearCache, search } from "./searchsources.js";
import { number, t } from "./text.js";

/**
 * @import { Matches, Source } from "./searchsources.js"
 * @typedef {Matches & { error?: string }} Result
 */

const DEBOUNCE_MILLIS = 300;
const KEY_OFF = "understudy.search-key-off";

const opener = h("button", { type: "button", id: "finder-open", "aria-haspopup": "dialog", hidden: true });
const field = h("input", { type: "search", id: "finder-text", maxlength: 200, autocomplete: "off", autocapitalize: "none", spellcheck: "false" });
const closer = h("button", { type: "button", class: "quiet" });
const status = h("p", { id: "finder-status", class: "label", role: "status" });
const list = h("div", { id: "finder-results" });
const keySwitch = h("input", { type: "checkbox", id: "finder-key", checked: localStorage.getItem(KEY_OFF) === null });
const dialog = h("dialog", { id: "finder" });
document.querySelector("header .tools")?.before(opener);
document.body.append(dialog);

/** @type {{ text: string, results: Map<Source, Result> }} */
let current = { text: "", results: new Map() };
/** @type {Set<Source>} Each source has one request at a time, so that typing cannot use up a connection pool. */
const busy = new Set();
let timer = 0;

/** @param {boolean} available */
export function showSearch(available) {
  opener.hidden = !available;
  opener.textContent = t("nav.search");
  opener.ariaKeyShortcuts = keySwitch.checked ? "/" : null;
  if (!available) {
    dialog.close();
  }
}

function open() {
  dialog.ariaLabel = field.ariaLabel = t("nav.search");
  closer.textContent = t("action.close");
  dialog.replaceChildren(h("div", { role: "search" }, field, closer), status, list,
    h("label", { class: "check label" }, keySwitch, t("nav.search-key")));
  field.value = "";
  clearCache();
  restart();
  dialog.showModal();
}

function restart() {
  current = { text: field.value.trim(), results: new Map() };
  clearTimeout(timer);
  timer = setTimeout(() => SOURCES.forEach(run), DEBOUNCE_MILLIS);
  draw();
}

/** @param {Source} source */
async function run(source) {
  if (busy.has(source)) {
    return;
  }
  busy.add(source);
  while (dialog.open && current.text && !current.results.has(source)) {
    const { text, results } = current;
    results.set(source, await search(source, text).catch((failed) => ({
      hits: [], total: 0, error: failed instanceof Refusal ? `${failed.problem.detail} ${failed.problem.next ?? ""}` : t("nav.search-no-answer"),
    })));
    draw();
  }
  busy.delete(source);
}

function summary() {
  const { text, results } = current;
  if (!text) {
    return t("nav.search-hint");
  }
  /** @param {Source[]} sources */
  const names = (sources) => new Intl.ListFormat(document.documentElement.lang).format(sources.map(({ title }) => t(title)));
  const waiting = SOURCES.filter((source) => !results.has(source));
  if (waiting.length > 0) {
    return waiting.length > SOURCES.length / 2 ? t("nav.searching") : t("nav.search-waiting", { sources: names(waiting) });
  }
  const failed = SOURCES.filter((source) => results.get(source)?.error);
  if (failed.length > 0) {
    return t("nav.search-incomplete", { sources: names(failed) });
  }
  const total = [...results.values()].reduce((sum, result) => sum + result.total, 0);
  return total > 0 ? t("nav.search-count", { count: number(total) }) : t("nav.search-none");
}

/** @param {Source} source */
function section(source) {
  const { hits = [], total = 0, list: page, error } = current.results.get(source) ?? {};
  const count = number(total);
  return (hits.length > 0 || Boolean(error)) && h("section", { "data-key": source.title },
    h("h2", {}, t(source.title)),
    error && h("p", { class: "because" }, error),
    hits.map(({ name, detail, href }) => h("a", { href: ROOT + href }, name, " ", h("small", {}, detail))),
    total > hits.length && (page ? h("a", { class: "all", href: ROOT + page }, t("nav.search-all", { count }))
      : h("p", { class: "label" }, t("nav.search-more", { count }))));
}

function draw() {
  status.textContent = summary();
  morph(list, h("div", { id: list.id }, SOURCES.map(section)));
}

/** @param {KeyboardEvent} event */
function navigate(event) {
  if (event.isComposing) {
    return;
  }
  const stops = [field, ...list.querySelectorAll("a")];
  if (event.key === "ArrowDown" || event.key === "ArrowUp") {
    stops.at((stops.indexOf(event.target) + (event.key === "ArrowDown" ? 1 : -1)) % stops.length).focus();
  } else if (event.key === "Enter" && event.target === field) {
    stops[1]?.click();
  } else if (event.key === "Escape") {
    // A search field would only clear its text.
    dialog.close();
  } else {
    return;
  }
  event.preventDefault();
}

opener.addEventListener("click", open);
field.addEventListener("input", restart);
dialog.addEventListener("keydown", navigate);
dialog.addEventListener("click", (/** @type {Event} */ { target }) => {
  if (target === closer || target instanceof Element && target.closest("a")) {
    dialog.close();
  }
});
keySwitch.addEventListener("change", () => {
  if (keySwitch.checked) {
    localStorage.removeItem(KEY_OFF);
  } else {
    localStorage.setItem(KEY_OFF, "true");
  }
  showSearch(true);
});
document.addEventListener("keydown", (event) => {
  const typing = event.target instanceof Element && event.target.matches(":read-write, select");
  if (event.key === "/" && !event.ctrlKey && !event.metaKey && !typing && keySwitch.checked && !opener.hidden && !document.querySelector("dialog[open]")) {
    event.preventDefault();
    open();
  }
});
