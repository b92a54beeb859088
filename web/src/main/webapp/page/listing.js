// Pages that list what a part has: their frame, buttons, and files that people carry.

import { h, morph } from "./dom.js";
import { $, form, query } from "./form.js";
import { loadState, openPage, pause, readUntilAnswered, redraw, refused } from "./frame.js";
import { may } from "./me.js";
import { ask } from "./node.js";
import { sign } from "./parts.js";
import { ROOT } from "./root.js";
import { t } from "./text.js";

export const get = (path, values = {}) => ask(query(path, values), {}, 20000);

export const getIfPresent = (path) => get(path).catch((failed) => failed.problem?.status === 404 ? null : Promise.reject(failed));

export const mark = (severity, text) => h("span", { class: `mark ${severity}` }, sign(severity), h("span", {}, text));

export const small = (text, kind = "") => text ? h("div", { class: `label ${kind}` }, text) : null;

export function button(key, what, id = "", kind = "quiet") {
  return h("button", { type: "button", class: kind, "data-what": what, "data-id": id }, t(key));
}

export const link = (page, values, text) => h("a", { href: ROOT + query(`${page}.html`, values) }, text);

export function actions(...all) {
  return all.some(Boolean) && h("p", { class: "actions" }, all);
}

export function card(key, ...contents) {
  return h("section", { class: "card", "aria-label": t(key) }, h("h2", {}, t(key)), contents);
}

export function choice(id, key, options, chosen) {
  return h("label", {}, h("span", {}, t(key)), h("select", { id },
    options.map(([value, label]) => h("option", { value, selected: value === chosen }, label))));
}

// A day as it is in the reader's time zone, written as it is entered.
export const day = (iso) => new Date(iso).toLocaleDateString("sv-SE");

export function keep({ name, text }) {
  const address = URL.createObjectURL(new Blob([text], { type: "text/plain" }));
  h("a", { href: address, download: name }).click();
  URL.revokeObjectURL(address);
}

export function bring(path, values, file) {
  return ask(query(path, values), { method: "POST", headers: { "Content-Type": "application/octet-stream" }, body: file }, 120000);
}

let page = null;

// Does something on a page of openListing, and shows its result or its error.
export async function attempt(work) {
  try {
    await work();
    page.model.problem = null;
  } catch (failed) {
    page.model.problem = refused(failed);
    window.scrollTo(0, 0);
  }
  redraw();
}

export const reload = () => attempt(() => page.read());

// A form that is sent again after a conflict needs the present version.
document.addEventListener("edit-conflict", () => page && reload());

// Asks, acts and reloads. `about` and `verb` are text keys.
export function confirmAction(title, about, verb, work) {
  form(title, [h("p", {}, t(about))], t(verb).replace(/…$/, ""), async () => {
    await work();
    await (page && reload());
  });
}

// `clicks` says what each button does; it gets the button's ID.
/** @param {Record<string, (id: string) => unknown>} clicks */
export function onButtons(clicks) {
  document.addEventListener("click", (event) => {
    const { what, id } = event.target.closest("button[data-what]")?.dataset ?? {};
    clicks[what]?.(id);
  });
}

/**
 * Opens a page. `title` is a text key, or returns the name of an object. `contents` is called once `read` has succeeded.
 * `poll` returns false if there is nothing to draw.
 * @param {{ title: string | (() => string), needs: string, read: () => Promise<unknown>, contents: (stale: boolean) => unknown[],
 *   clicks?: Record<string, (id: string) => unknown>, pollMillis?: number, poll?: () => Promise<unknown> }} options
 */
export function openListing({ title, needs, read, contents, clicks = {}, pollMillis = 0, poll = read }) {
  const model = { loaded: false, silent: null, problem: null };
  page = { model, read };
  const draw = () => {
    const name = typeof title === "string" ? t(title) : title();
    $("name").textContent = name;
    document.title = `${name} – Understudy`;
    morph($("all"), h("main", { id: "all", hidden: $("all").hidden }, h("div", { class: "notes", role: "alert", "data-key": "notes" }, loadState(model)),
      may(needs) && model.loaded && contents(model.silent !== null).filter(Boolean)));
  };
  onButtons(clicks);
  openPage({ entered: () => readUntilAnswered({ model, read, draw }), left: () => { model.loaded = false; }, draw }).then(async () => {
    while (pollMillis > 0) {
      await pause(pollMillis);
      if (model.loaded && !document.hidden) {
        let polled = true;
        await readUntilAnswered({ model, read: async () => { polled = await poll() !== false; }, draw: () => polled && draw() });
      }
    }
  });
}
