// The database copies that were set aside before a replica was rebuilt: list them, and delete one on request.

import { buttons, openDialog } from "./dialog.js";
import { h } from "./dom.js";
import { pause, refused } from "./frame.js";
import { list } from "./list.js";
import { may } from "./me.js";
import { ask, isSignedIn } from "./node.js";
import { sortBy } from "./sortkey.js";
import { bytes, minute, t } from "./text.js";

/**
 * @typedef {{ id: string, node: string, database: string, time: string, bytes: number, path: string }} Copy
 * @typedef {{ name: string, view: object | null, setAside: Copy[], setAsideProblem: string | null }} Model
 */

const REFRESH_MILLIS = 15000;
const DROP_LIMIT_MILLIS = 60000;

/** @param {Model} model */
const path = (model) => `instances/${encodeURIComponent(model.name)}/set-aside`;

/** @param {Copy} copy */
const describe = (copy) =>
  t("set-aside.copy", { database: copy.database, node: copy.node, time: minute(copy.time), size: bytes(copy.bytes) });

/**
 * Returns the card of the instance's page; nothing while there are no such copies.
 * @param {Model} model
 */
export function setAsideCard({ setAside, setAsideProblem }) {
  return setAside?.length > 0 && list({
    name: "set-aside", title: "set-aside.title", titled: true, rows: setAside, describe,
    about: [t("set-aside.about"), setAsideProblem && h("p", { class: "problem", role: "alert" }, setAsideProblem)],
    columns: [
      ["databases.name", (copy) => h("strong", {}, copy.database)], ["services.node", (copy) => copy.node],
      ["generations.from", (copy) => sortBy(copy.time, minute(copy.time))], ["generations.size", (copy) => sortBy(copy.bytes, bytes(copy.bytes))],
      ["files.path", (copy) => h("code", {}, copy.path)],
    ],
    menu: may("instance.accept-loss") && ((copy) => h("button", { type: "button", class: "quiet", "data-drop": copy.id }, t("set-aside.drop"), "…")),
  });
}

/**
 * Keeps the list up to date and handles its buttons.
 * @param {Model} model
 * @param {() => void} draw
 */
export async function watchSetAside(model, draw) {
  const read = async () => {
    try {
      model.setAside = (await ask(path(model))).copies;
    } catch {
      // The list stays as it was; the page already shows that the node does not answer.
    }
    draw();
  };
  /** @param {Copy} copy */
  const drop = async (copy) => {
    try {
      await ask(`${path(model)}/${encodeURIComponent(copy.id)}`, { method: "DELETE" }, DROP_LIMIT_MILLIS);
      model.setAsideProblem = null;
    } catch (failed) {
      model.setAsideProblem = refused(failed);
    }
    await read();
  };
  document.addEventListener("click", (event) => {
    const id = event.target instanceof Element ? event.target.closest("button[data-drop]")?.getAttribute("data-drop") : null;
    const copy = model.setAside.find((one) => one.id === id);
    if (copy) {
      openDialog([
        h("h2", {}, describe(copy)),
        h("p", { class: "problem" }, t("set-aside.confirm")),
        buttons(t("set-aside.drop"), true),
      ], () => drop(copy), undefined);
    }
  });
  for (;;) {
    const ready = isSignedIn() && model.view && !document.hidden;
    if (ready) {
      await read();
    }
    await pause(ready ? REFRESH_MILLIS : 300);
  }
}
