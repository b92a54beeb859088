// Follows the log of a service after a click on its Log button.

import { h } from "./dom.js";
import { pause, refused } from "./frame.js";
import { ask, isSignedIn } from "./node.js";
import { servicePath } from "./servicecontrols.js";
import { t } from "./text.js";

/** @typedef {import("./servicecontrols.js").Target & { text: string, next: number | null, problem: string | null }} Log */

const MAX_CHARACTERS = 100000;

/**
 * @param {{ log: Log | null }} model holds the log that is open
 * @param {() => void} draw
 */
export function followLogs(model, draw) {
  document.addEventListener("click", async ({ target }) => {
    const { log: service, instance = "", node = "" } = target instanceof HTMLButtonElement ? target.dataset : {};
    if (service === undefined) {
      return;
    }
    const log = service ? { instance, service, node, text: "", next: null, problem: null } : null;
    model.log = log;
    draw();
    document.getElementById("log")?.scrollIntoView({ block: "nearest" });
    while (log && model.log === log && isSignedIn()) {
      await readMore(log);
      const shown = document.getElementById("log");
      const atEnd = shown && shown.scrollTop + shown.clientHeight >= shown.scrollHeight - 20;
      draw();
      if (atEnd) {
        shown.scrollTop = shown.scrollHeight;
      }
      await pause(1000);
    }
  });
}

/** @param {Log} log */
async function readMore(log) {
  try {
    const where = log.next === null ? "lines=200" : `from=${log.next}`;
    const tail = await ask(`${servicePath(log)}/log?${where}&node=${encodeURIComponent(log.node)}`);
    Object.assign(log, { next: tail.next, text: (log.text + tail.text).slice(-MAX_CHARACTERS), problem: null });
  } catch (failure) {
    log.problem = refused(failure);
  }
}

/** @param {Log} log */
export function logPanel({ node, problem, service, text }) {
  return h("section", { class: "tail", "data-key": `log-${service}@${node}` },
    h("header", {}, h("h3", {}, t("services.log-on", { service, node })),
      h("button", { type: "button", class: "small", "data-log": "" }, t("action.close"))),
    problem && h("p", { class: "problem" }, problem),
    h("pre", { id: "log", tabindex: 0, role: "group", "aria-label": t("services.log-of", { service }) }, text || t("services.no-log")));
}
