// Pages that list what a part has: their frame, buttons, tables, and files that people carry.

import { h } from "./dom.js";
import { $, query } from "./form.js";
import { loadState, openPage, readUntilAnswered, refused } from "./frame.js";
import { may } from "./me.js";
import { ask } from "./node.js";
import { cell, head, sign } from "./parts.js";
import { t } from "./text.js";

export const get = (path, values = {}) => ask(query(path, values), {}, 20000);

export const mark = (severity, text) => h("span", { class: `mark ${severity}` }, sign(severity), h("span", {}, text));

export const small = (text, kind = "") => text ? h("div", { class: `label ${kind}` }, text) : null;

export function button(key, what, id = "", kind = "quiet") {
  return h("button", { type: "button", class: kind, "data-what": what, "data-id": id }, t(key));
}

export const deeds = (...all) => h("div", { class: "deeds" }, all);

export function actions(...all) {
  return all.some(Boolean) && h("p", { class: "actions" }, all);
}

export function card(key, ...contents) {
  return h("section", { class: "card", "aria-label": t(key) }, h("h2", {}, t(key)), contents);
}

// `columns` are pairs of a heading and what a row shows below it; one that is false is left out.
export function table(rows, none, ...columns) {
  const shown = columns.filter(Boolean);
  return rows.length === 0 ? h("p", {}, t(none)) : h("table", {}, head(...shown.map(([key]) => key)),
    h("tbody", {}, rows.map((row) => h("tr", {}, shown.map(([key, of]) => cell(key, of(row)))))));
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

// Opens a page. `clicks` says what each button does; returns what does something, reads anew, and shows what came of it.
export function openListing({ title, needs, model, read, contents, clicks, searched }) {
  const draw = () => {
    $("name").textContent = t(title);
    document.title = `${t(title)} – Understudy`;
    $("all").replaceChildren(h("div", { class: "notes", role: "alert" }, loadState(model)), ...(may(needs) ? contents() : []).filter(Boolean));
  };
  const act = async (work) => {
    try {
      await work();
      model.problem = null;
    } catch (failed) {
      model.problem = refused(failed);
    }
    draw();
  };
  document.addEventListener("click", (event) => {
    const { what, id } = event.target.closest("button[data-what]")?.dataset ?? {};
    clicks[what]?.(id);
  });
  document.addEventListener("submit", (event) => {
    if (event.target.id === "search") {
      event.preventDefault();
      searched();
      act(() => read());
    }
  });
  openPage({ entered: () => readUntilAnswered({ model, read, draw }), left: () => {}, draw });
  return Object.assign(act, { draw });
}
