// Pages with lists and forms have this in common: asking, searching, filling in, saving.

import { announce } from "./announce.js";
import { buttons, isAsking, openDialog } from "./dialog.js";
import { h } from "./dom.js";
import { ask, credentials } from "./node.js";
import { showRefusal } from "./refusal.js";
import { ROOT, query } from "./root.js";
import { t } from "./text.js";

export const $ = (id) => document.getElementById(id);

export { query };

// A name like host/pc-7 is several steps of a path: proxies refuse a stroke that is written as %2F.
export const inPath = (name) => name.split("/").map(encodeURIComponent).join("/");

export async function send(method, path, body) {
  const isNew = body?.version === "none";
  const sent = !isNew && $("ask-overwrite")?.checked && body?.version ? { ...body, version: undefined } : body;
  try {
    return await ask(path, { method, headers: { "Content-Type": "application/json" }, ...(sent ? { body: JSON.stringify(sent) } : {}) }, 20000);
  } catch (failed) {
    if (isNew && failed.problem?.code === "EDIT_CONFLICT") {
      failed.problem = { ...failed.problem, code: "NAME_TAKEN", next: null };
    }
    throw failed;
  }
}

export function field(id, key, attributes = {}, hint) {
  return h("label", {}, h("span", {}, t(key)), h("input", { id, autocomplete: "off", ...attributes }), hint && h("small", {}, t(hint)));
}

// Asks again with what was entered where the node refuses. Returns a function that opens it again as it is.
export function form(title, contents, now, act, focus) {
  const heading = title.replace(/…$/, "");
  const all = [h("h2", {}, heading), ...contents];
  const again = (failed) => {
    openDialog([...all, buttons(now, true)], async () => {
      const overwrite = $("ask-overwrite");
      try {
        await act();
        if (!isAsking() && !document.querySelector("main .notes .alarm")) {
          announce(t("form.done", { title: heading }));
        }
      } catch (refusal) {
        again(refusal);
      } finally {
        overwrite?.closest("label").remove();
      }
    });
    showRefusal(failed);
  };
  again(null);
  $(focus)?.focus();
  return () => again(null);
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
