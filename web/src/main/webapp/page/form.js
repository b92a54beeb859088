// Pages with lists and forms have this in common: asking, searching, filling in, saving.

import { buttons, openDialog } from "./dialog.js";
import { h } from "./dom.js";
import { refused } from "./frame.js";
import { ask, credentials } from "./node.js";
import { ROOT, query } from "./root.js";
import { t } from "./text.js";

export const $ = (id) => document.getElementById(id);

export { query };

// A name like host/pc-7 is several steps of a path: proxies refuse a stroke that is written as %2F.
export const inPath = (name) => name.split("/").map(encodeURIComponent).join("/");

export function send(method, path, body) {
  return ask(path, { method, headers: { "Content-Type": "application/json" }, ...(body ? { body: JSON.stringify(body) } : {}) }, 20000);
}

export function field(id, key, attributes = {}, hint) {
  return h("label", {}, h("span", {}, t(key)), h("input", { id, autocomplete: "off", ...attributes }), hint && h("small", {}, t(hint)));
}

// Asks again with what was entered where the node refuses.
export function form(title, contents, now, act, focus) {
  const all = [h("h2", {}, title.replace(/…$/, "")), ...contents, h("p", { class: "problem", id: "ask-problem", role: "alert" }), buttons(now, true)];
  const again = (problem) => {
    openDialog(all, async () => {
      try {
        await act();
      } catch (failed) {
        again(refused(failed));
      }
    });
    $("ask-problem").textContent = problem;
    if (problem) {
      $("ask-problem").scrollIntoView({ block: "nearest" });
    }
  };
  again("");
  $(focus)?.focus();
}

// A password or secret that nobody has to think of. Signs that look alike are left out: people copy it by hand.
export function invented(length) {
  const signs = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";
  const random = crypto.getRandomValues(new Uint32Array(length));
  return [...random].map((one) => signs[one % signs.length]).join("");
}

document.addEventListener("click", (event) => {
  const { make, length } = event.target.closest("button[data-make]")?.dataset ?? {};
  if (make) {
    $(make).type = "text";
    $(make).value = invented(Number(length));
    $(make).select();
  }
});

export async function save(path, name) {
  const answer = await fetch(`${ROOT}api/v1/${path}`, { headers: { Accept: "text/csv", ...credentials() }, signal: AbortSignal.timeout(120000) });
  if (!answer.ok) {
    throw new Error(`HTTP ${answer.status}`);
  }
  const address = URL.createObjectURL(await answer.blob());
  h("a", { href: address, download: name }).click();
  URL.revokeObjectURL(address);
}
