// The page of the group file: written as a form or as text, checked by the node meanwhile, and applied to the version it was made from.

import { confirmChange, difference, sent } from "./change.js";
import { h, morph } from "./dom.js";
import { openPage, pause, refused } from "./frame.js";
import { fillForm, formOf, readIntoForm, whenFormChanges } from "./groupfile.js";
import { errorNote, loading } from "./loading.js";
import { may } from "./me.js";
import { Refusal, ask, isSignedIn } from "./node.js";
import { t } from "./text.js";
import { download, history, rollBack, showDiff } from "./versions.js";

const MOST_LINES = 20;
const $ = (id) => document.getElementById(id);

const model = {
  // The version and document that the text was made from; null until the first answer.
  base: null,
  // The node's answer to the text as it is: { view } or { problem }, and in which language; null while it has not answered.
  verdict: null,
  // The refusal that tells who applied another version meanwhile.
  overtaken: null,
  versions: [], applied: null, problem: null,
};
let asked = 0;

const written = () => $("text")?.value ?? "";
const isChanged = () => model.base !== null && written() !== model.base.document;

function mistake({ field, problem, mend }) {
  const line = field.match(/\(?line (\d+)\)?/)?.[1];
  return h("li", {},
    line && h("button", { type: "button", class: "quiet", "data-what": "line", "data-line": line }, t("configuration.line", { line })),
    h("p", {}, `${field.replace(/\(?line \d+\)?/, "").trim()} ${problem}`.trim()),
    h("p", { class: "label" }, mend));
}

function verdict() {
  const { view, problem } = model.verdict ?? {};
  if (model.overtaken) {
    return [
      h("p", { class: "problem" }, model.overtaken.detail),
      h("p", {}, t(isChanged() ? "configuration.kept" : "configuration.old")),
      h("p", { class: "actions" }, h("button", { type: "button", "data-what": "go-on" },
        t(isChanged() ? "configuration.compare" : "configuration.show-new"))),
    ];
  }
  if (!isChanged()) {
    return h("p", { class: "label" }, t(may("configuration.change") ? "configuration.unchanged" : "configuration.read-only"));
  }
  if (problem?.problems) {
    return [h("h3", {}, t("configuration.problems", { number: problem.problems.length })),
      h("ul", { class: "mistakes" }, problem.problems.map(mistake))];
  }
  if (problem) {
    return h("p", { class: "problem" }, `${problem.detail} ${problem.next ?? ""}`);
  }
  if (!view) {
    return h("p", { class: "label" }, t("configuration.checking"));
  }
  return view.differences.length === 0 ? h("p", {}, t("configuration.same"))
    : [difference(view),
      view.commands && !may("configuration.commands") && h("p", { class: "problem" }, t("configuration.not-yours"))];
}

function mayApply() {
  const view = model.verdict?.view;
  return !model.overtaken && isChanged() && Boolean(view?.differences.some((line) => !line.startsWith("!"))) && (!view.commands || may("configuration.commands"));
}

function page() {
  const editable = may("configuration.change");
  const version = model.base?.version;
  return h("main", { id: "all" },
    // Always there, so that the text below keeps its element, and with it what was typed.
    h("div", { class: "notes", role: "status" },
      model.problem && errorNote(model.problem, !model.base && may("configuration.read")),
      model.applied && h("p", { class: "note good" }, t("configuration.applied", { version: model.applied }))),
    !model.base ? !model.problem && loading() : h("div", { class: "two even", "data-key": "two" },
      formOf(written(), model.verdict?.problem?.problems ?? [], editable),
      h("div", { class: "beside-form" },
        h("section", { class: "card", "aria-label": t("configuration.text") },
          h("h2", {}, h("label", { for: "text" }, t("configuration.text")), " ", h("small", {}, t("configuration.version", { version }))),
          h("textarea", { id: "text", spellcheck: "false", autocapitalize: "none", wrap: "off", readonly: !editable,
            rows: Math.min(MOST_LINES, Math.max(14, model.base.document.split("\n").length + 1)) })),
        h("section", { class: "card verdict", "aria-label": t("configuration.check") },
          h("h2", {}, t("configuration.check")),
          h("div", { role: "status" }, verdict()),
          editable && h("p", { class: "actions" },
            h("button", { type: "button", class: "main", "data-what": "apply", disabled: !mayApply() }, t("configuration.apply")))))),
    model.base && history(model.versions));
}

function draw() {
  $("name").textContent = t("configuration.title");
  document.title = `${t("configuration.title")} – Understudy`;
  if (isSignedIn()) {
    morph($("all"), page());
    fillForm();
  }
}

// Only the answer to the latest question counts; what was typed since is asked again.
async function check() {
  const mine = ++asked;
  model.verdict = null;
  draw();
  if (model.base !== null) {
    readIntoForm(written()).then(draw);
  }
  if (!isChanged() || model.overtaken) {
    return;
  }
  const language = document.documentElement.lang;
  let answer;
  try {
    answer = { view: await sent(written(), model.base.version, true) };
  } catch (failed) {
    answer = { problem: failed instanceof Refusal ? failed.problem : { detail: t("who.silent") } };
  }
  if (mine === asked) {
    model.verdict = { ...answer, language };
    notice(answer.problem);
    draw();
  }
}

function notice(problem) {
  if (problem?.code === "CONFIGURATION_CHANGED") {
    model.overtaken = problem;
  }
}

// Takes up what is in force. The text of somebody who has changed it stays, and is compared with that from now on.
async function takeUp(keep) {
  try {
    const [view, versions] = await Promise.all([ask("configuration"), ask("configuration/versions", {}, 10000)]);
    const mine = keep && isChanged();
    model.base = view;
    model.versions = versions;
    model.overtaken = null;
    model.problem = null;
    draw();
    if (!mine) {
      $("text").value = view.document;
    }
  } catch (failed) {
    model.problem = refused(failed);
  }
  await check();
}

async function watch() {
  for (;;) {
    await pause(document.hidden ? 20000 : 5000);
    if (!isSignedIn() || !may("configuration.read")) {
      continue;
    }
    if (model.base === null) {
      await takeUp(true);
    } else if (!model.overtaken) {
      // A node that did not answer has left the form locked.
      readIntoForm(written()).then(draw);
      const before = model.base.version;
      try {
        const view = await ask("configuration");
        if (view.version !== before && before === model.base.version) {
          await overtakenBy(view);
        }
      } catch (failed) {
        // The next check of the text says what is the matter.
      }
    }
  }
}

// The node tells who applied the other version, and what it changed, to those who may change it themselves.
async function overtakenBy(view) {
  model.overtaken = { detail: t("configuration.newer", { version: view.version }) };
  if (may("configuration.change")) {
    try {
      await sent(view.document, model.base.version, true);
    } catch (failed) {
      notice(failed.problem);
    }
  }
  draw();
}

function confirm(title, send, view, done) {
  confirmChange(title, send, view, async (version) => {
    model.applied = version;
    model.problem = null;
    await done();
  }, (failed) => {
    notice(failed.problem);
    model.problem = refused(failed);
    draw();
  });
}

function apply() {
  const document = written();
  confirm(t("configuration.apply-title"), (base) => sent(document, base, false), model.verdict.view, async () => {
    // What was typed while it was applied stays.
    const more = written() !== document;
    await takeUp(more);
  });
}

// Leaves the text alone that somebody may be writing.
async function goBack(version) {
  model.problem = null;
  try {
    const view = await rollBack(version, model.base.version, true);
    if (view.differences.every((line) => line.startsWith("!"))) {
      model.problem = [t("configuration.same"), ...view.differences.map((line) => line.slice(2))].join(" ");
    } else if (view.commands && !may("configuration.commands")) {
      model.problem = t("configuration.not-yours");
    } else {
      confirm(t("configuration.back-title", { version }), (base) => rollBack(version, base, false), view, () => takeUp(true));
    }
  } catch (failed) {
    notice(failed.problem);
    model.problem = refused(failed);
  }
  draw();
  if (model.problem) {
    window.scrollTo(0, 0);
  }
}

async function compare(from, to) {
  try {
    await showDiff(from, to);
  } catch (failed) {
    model.problem = refused(failed);
    draw();
  }
}

function show(line) {
  const text = $("text");
  const lines = text.value.split("\n");
  const begin = lines.slice(0, line - 1).join("\n").length + (line > 1 ? 1 : 0);
  text.focus();
  text.setSelectionRange(begin, begin + (lines[line - 1]?.length ?? 0));
  text.scrollTop = Math.max(0, (line - 4) * parseFloat(getComputedStyle(text).lineHeight));
}

let typing;
function typed() {
  clearTimeout(typing);
  asked++;
  model.verdict = null;
  model.applied = null;
  model.problem = null;
  draw();
  typing = setTimeout(check, 600);
}

document.addEventListener("input", (event) => event.target.id === "text" && typed());
whenFormChanges((text) => {
  $("text").value = text;
  typed();
}, draw);
document.addEventListener("click", (event) => {
  const { what, version, line } = event.target.closest("button[data-what]")?.dataset ?? {};
  ({
    apply, back: () => goBack(version), line: () => show(Number(line)), "go-on": () => takeUp(true),
    changes: () => compare("", version), compare: () => compare($("diff-from").value, $("diff-to").value),
    download: () => download(model.versions.find((one) => one.version === version)),
  })[what]?.();
});
window.addEventListener("beforeunload", (event) => {
  if (isChanged()) {
    event.preventDefault();
  }
});

// The headline's button links here with the version to return to.
function offerRollback() {
  const version = new URLSearchParams(location.search).get("rollback");
  if (model.base && /^\d+\.\d+$/.test(version) && may("configuration.change")) {
    window.history.replaceState(null, "", location.pathname);
    goBack(version);
  }
}

function entered() {
  if (!may("configuration.read")) {
    // Whoever signs in now is not who was reading.
    model.base = null;
    model.problem = t("configuration.not-allowed");
    draw();
  } else if (model.base === null) {
    takeUp(true).then(offerRollback);
  } else {
    check();
  }
}

// The node has told its verdict in the language of that moment.
function drawOrAskAgain() {
  if (model.verdict && model.verdict.language !== document.documentElement.lang) {
    check();
  } else {
    draw();
  }
}

openPage({ entered, left: () => {}, draw: drawOrAskAgain });
watch();
