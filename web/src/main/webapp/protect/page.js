// The wizard that protects a site's own application. It shows and applies the same plan as `understudy protect`.

import { h, morph } from "../page/dom.js";
import { readEvidence } from "../page/evidence.js";
import { errorsOf, focusFirstError, onSubmit } from "../page/field.js";
import { complaints, openPage, pause, refused } from "../page/frame.js";
import { loading } from "../page/loading.js";
import { may } from "../page/me.js";
import { ask, isSignedIn } from "../page/node.js";
import { request } from "../page/request.js";
import { message, t } from "../page/text.js";
import { stepList } from "../page/wizard.js";
import { APPLICATION_FIELDS, applicationFields, dataFields, edit, emptyPlan } from "./form.js";
import { check, requestOf, valuesOf } from "./plan.js";
import { progress } from "./progress.js";
import { review } from "./review.js";

/**
 * @typedef {object} PageState
 * @property {string} step
 * @property {boolean} entered whether the user's permissions are known
 * @property {boolean} busy
 * @property {string | null} silent why the data could not be loaded
 * @property {import("./plan.js").Preview} [preview]
 * @property {string} [discovered] the application and node whose paths were filled in
 * @property {boolean} [starting] whether the node may still undo it
 * @property {import("./progress.js").Instance} [instance]
 * @property {Awaited<ReturnType<typeof readEvidence>>} [evidence]
 */

const STEPS = ["application", "data", "review", "progress"];
const POLL_MILLIS = 1000;

// The address names the applied instance, so that a reloaded page continues with its progress.
const appliedName = () => new URLSearchParams(location.search).get("name") ?? "";
const allowed = () => may("configuration.commands");

/** @type {PageState & import("./form.js").FormState} */
const model = { step: appliedName() ? "progress" : "application", entered: false, busy: false, silent: null, plan: emptyPlan(), inventory: [], profiles: [], errors: [] };

/** @param {string} label */
function buttons(label) {
  const waiting = model.step === "review" ? "protect.applying" : "pairing.asking";
  return h("p", { class: "buttons", "data-key": "buttons" },
    model.step !== "application" && h("button", { id: "back", type: "button", class: "quiet", disabled: model.busy }, t("pairing.before")),
    h("button", { id: "next", type: "submit", class: "main", disabled: model.busy }, t(model.busy ? waiting : label, { name: model.preview?.name })));
}

function contents() {
  const { step, inventory, instance, preview, errors } = model;
  if (step === "progress" && instance) {
    return progress({ ...instance, promotable: instance.promotable && !model.starting }, model.evidence);
  }
  if (step === "progress" || inventory.length === 0) {
    return !model.silent && loading();
  }
  if (inventory.length === 1) {
    return h("p", { class: "card" }, t("pairing.alone", { name: inventory[0].node }), " ", h("a", { href: "pairing.html" }, t("pairing.title")));
  }
  const attributes = { id: "application", "data-key": step, "aria-label": t(`protect.step-${step}`) };
  if (step === "review" && preview) {
    return [review(preview), h("form", attributes, buttons("protect.apply"))];
  }
  return h("form", { ...attributes, class: "card" }, step === "data" ? dataFields(model) : applicationFields(model),
    buttons(errors.length > 0 ? "protect.again" : "protect.check"));
}

function draw() {
  document.getElementById("name")?.replaceChildren(t("protect.title"));
  document.title = `${t("protect.title")} – Understudy`;
  if (model.entered) {
    morph(document.getElementById("all"), h("main", { id: "all", tabindex: -1 },
      h("div", { class: "notes", role: "status" }, complaints({ silent: model.silent, problem: !allowed() && t("protect.not-allowed") })),
      allowed() && [stepList("protect", STEPS, model.step), contents()]));
  }
}

async function readInventory() {
  model.profiles = await request("GET", "applications/profiles");
  model.inventory = await request("GET", "pairing/inventory");
  edit(model, "home", model.plan.home || model.inventory[0].node);
}

async function readProgress() {
  const node = new URLSearchParams(location.search).get("node");
  if (node) {
    const change = await ask(`applications/${encodeURIComponent(appliedName())}/protection?node=${encodeURIComponent(node)}`);
    model.starting = change.stage !== "PROTECTED";
    if (["FAILED", "INCOMPLETE"].includes(change.stage)) {
      history.replaceState(null, "", "?");
      Object.assign(model, { step: "application", errors: [{ field: "", problem: message(change) }] });
      return;
    }
    if (!model.starting) {
      history.replaceState(null, "", `?name=${encodeURIComponent(appliedName())}`);
    }
  }
  const instance = (await ask(`cluster?instance=${encodeURIComponent(appliedName())}`)).groups[0]?.instances[0];
  model.evidence = instance && await readEvidence(instance);
  model.instance = instance;
}

async function poll() {
  for (;;) {
    const read = model.step === "progress" ? readProgress : model.inventory.length < 2 && readInventory;
    if (read && isSignedIn() && model.entered && allowed() && !document.hidden) {
      model.silent = await read().then(() => null, refused);
      draw();
    }
    await pause(model.entered ? POLL_MILLIS : POLL_MILLIS / 10);
  }
}

/** Checks or applies the current step, and returns the one to show. */
async function advance() {
  const { step, preview, plan } = model;
  if (step === "review" && preview) {
    await request("POST", "applications", { ...requestOf(plan, true), confirmed: preview.digest });
    history.replaceState(null, "", `?${new URLSearchParams({ name: preview.name, node: preview.home })}`);
    return "progress";
  }
  const checked = { ...plan };
  await readInventory();
  const result = await check(checked, step === "data");
  Object.assign(model, result);
  if (result.errors.some(({ field }) => APPLICATION_FIELDS.includes(field))) {
    return "application";
  }
  const chosen = [checked.home, checked.kind, checked.unit].join();
  if (model.discovered !== chosen) {
    model.discovered = chosen;
    plan.directories = [...valuesOf(result.preview, "mirror"), ...valuesOf(result.preview, "files")].join("\n");
  }
  // The preview must show what will be applied, so an edit during the check needs another check.
  return step === "data" && result.errors.length === 0 && Object.keys(plan).every((name) => plan[name] === checked[name]) ? "review" : "data";
}

/** @param {string} step */
function show(step) {
  Object.assign(model, { step, busy: false });
  draw();
  document.getElementById("all")?.focus();
  window.scrollTo(0, 0);
  focusFirstError();
}

onSubmit("application", async () => {
  Object.assign(model, { busy: true, errors: [] });
  draw();
  try {
    show(await advance());
  } catch (failure) {
    model.errors = errorsOf(failure);
    // A refused preview is out of date.
    show(model.step === "review" ? "data" : model.step);
  }
});

for (const type of ["input", "change"]) {
  document.addEventListener(type, ({ target }) => {
    const chosen = target instanceof HTMLSelectElement;
    const typed = type === "input" && (target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement);
    if ((chosen || typed) && target.form?.id === "application") {
      edit(model, target.name, target.value.trim());
      if (chosen) {
        draw();
      }
    }
  });
}

document.addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.id === "back") {
    model.errors = [];
    show(STEPS[STEPS.indexOf(model.step) - 1]);
  }
});

/** @param {boolean} entered */
function setEntered(entered) {
  model.entered = entered;
  draw();
}

openPage({ entered: () => setEntered(true), left: () => setEntered(false), draw }).then(poll);
