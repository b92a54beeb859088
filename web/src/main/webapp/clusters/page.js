// The Clusters page: the headlines of this and the registered clusters, worst first.

import { buttons, openDialog } from "../page/dialog.js";
import { h, morph } from "../page/dom.js";
import { errorsOf, field, focusFirstError, formErrors, onSubmit, passwordInput, textInput } from "../page/field.js";
import { loadState, openPage, pause, readUntilAnswered, refused } from "../page/frame.js";
import { may } from "../page/me.js";
import { ask, isSignedIn } from "../page/node.js";
import { sign } from "../page/parts.js";
import { request } from "../page/request.js";
import { said, t } from "../page/text.js";

/**
 * @typedef {{ key: string, text: string }} Sentence
 * @typedef {{ name: string, local: boolean, checking: boolean, gravity: string, consoles: { url: string, error: string | null }[],
 *   headline: { gravity: string, what: Sentence, why: Sentence | null } | null }} Cluster
 */

const POLL_MILLIS = 2000;

/** @type {{ clusters: Cluster[], adding: boolean, errors: import("../page/field.js").FieldError[], silent: string | null, problem: string | null }} */
const model = { clusters: [], adding: false, errors: [], silent: null, problem: null };

/**
 * Translates a sentence, unless it comes from a release that sends other values for its key.
 * @param {Sentence} sentence
 */
function translate(sentence) {
  const text = sentence.key?.includes(".") ? said(sentence) : sentence.text;
  return /\{[\w-]+\}/u.test(text) ? sentence.text : text;
}

/**
 * The headline's next step is left out: its command would be run on the wrong cluster.
 * @param {Cluster} cluster
 */
function card({ name, local, checking, gravity, headline, consoles }) {
  const tone = gravity.toLowerCase();
  const unknown = !local && consoles.every(({ error }) => error);
  return h("section", { class: `banner ${tone}`, "data-key": local ? "local" : `cluster-${name}` },
    h("div", {},
      h("p", { class: "severity" }, sign(tone), t(checking ? "clusters.checking" : unknown ? "clusters.no-status" : `severity.${tone}`)),
      h("h2", {}, name),
      !checking && !unknown && h("p", { class: "advice" }, headline ? translate(headline.what) : t("clusters.empty")),
      headline?.why && headline.gravity !== "GOOD" && h("p", {}, translate(headline.why)),
      local && h("p", {}, h("a", { href: "index.html" }, t("clusters.local"))),
      consoles.map(({ url, error }) => h("p", {},
        h("a", { href: `${url}/`, target: "_blank", rel: "noreferrer" }, url), error && [" ", t(`clusters.${error}`)]))),
    !local && may("clusters.change") && h("p", { class: "buttons" }, ["replace", "remove"].map((action) =>
      h("button", { type: "button", "data-cluster": action, value: name }, t(`clusters.${action}`), "…"))));
}

/**
 * @param {string} name
 * @param {Element} control
 */
const labelled = (name, control) => field({ name, label: t(`clusters.${name}`), errors: [] }, control);

function form() {
  return h("form", { id: "register", class: "card settings", "data-key": "register" },
    h("h2", {}, t("clusters.add")),
    h("div", { class: "fields" },
      labelled("name", textInput("", { required: true, maxlength: 64 })),
      labelled("first", textInput("", { required: true, placeholder: "https://alpha.example.org:8443" })),
      labelled("second", textInput("")),
      labelled("token", passwordInput({ required: true }))),
    labelled("authority", h("textarea", { required: true, rows: 6, spellcheck: "false" })),
    formErrors(model.errors, []),
    h("p", { class: "buttons" },
      h("button", { type: "button", class: "quiet", "data-cluster": "cancel" }, t("action.cancel")),
      h("button", { type: "submit", class: "main" }, t("clusters.add"))));
}

function draw() {
  document.title = `${t("clusters.title")} – Understudy`;
  morph(document.getElementById("all"), h("main", { id: "all", hidden: !isSignedIn() },
    h("div", { class: "notes", role: "status" }, loadState(model)),
    may("clusters.change") && (model.adding ? form()
      : h("p", { "data-key": "add" }, h("button", { type: "button", "data-cluster": "add" }, t("clusters.add"), "…"))),
    // While this node does not answer, an old result must not stay green.
    !model.silent && model.clusters.map(card),
    model.clusters.length === 1 && h("p", { class: "card", "data-key": "none" }, t("clusters.none"))));
}

/**
 * @param {string} method
 * @param {string} path
 * @param {object} [body]
 */
async function change(method, path, body) {
  try {
    Object.assign(model, await request(method, path, body), { problem: null });
  } catch (failed) {
    model.problem = refused(failed);
    scrollTo(0, 0);
  }
  draw();
}

/** @param {boolean} adding */
function showForm(adding) {
  Object.assign(model, { adding, errors: [], problem: null });
  draw();
  /** @type {HTMLElement | null} */ (document.querySelector("#field-name, [data-cluster=add]"))?.focus();
}

/** @type {Record<string, (name: string) => void>} */
const ACTIONS = {
  add: () => showForm(true),
  cancel: () => showForm(false),
  replace(name) {
    const token = passwordInput({ id: "new-token", required: true });
    openDialog([h("h2", {}, name), h("label", { class: "field" }, h("span", {}, t("clusters.token")), token), buttons(t("clusters.replace"), true)], () => {
      token.remove();
      change("PUT", `clusters/${encodeURIComponent(name)}/token`, { token: token.value });
    }, () => token.remove());
  },
  remove(name) {
    openDialog([h("h2", {}, name), h("p", {}, t("clusters.remove-about")), buttons(t("clusters.remove"), false)],
      () => change("DELETE", `clusters/${encodeURIComponent(name)}`), undefined);
  },
};

document.addEventListener("click", ({ target }) => {
  if (target instanceof HTMLButtonElement && target.dataset.cluster) {
    ACTIONS[target.dataset.cluster](target.value);
  }
});

onSubmit("register", async () => {
  const { first, second, ...others } = Object.fromEntries(new FormData(document.forms.namedItem("register") ?? undefined));
  try {
    Object.assign(model, await request("POST", "clusters", { ...others, urls: [first, second] }));
    showForm(false);
  } catch (failed) {
    model.errors = errorsOf(failed);
    draw();
    focusFirstError();
  }
});

async function poll() {
  const refresh = () => readUntilAnswered({ model, read: async () => Object.assign(model, await ask("clusters")), draw });
  await openPage({ entered: refresh, left: () => Object.assign(model, { clusters: [], adding: false, problem: null }), draw });
  for (;;) {
    await pause(POLL_MILLIS);
    if (isSignedIn() && !document.hidden) {
      await refresh();
    }
  }
}

poll();
