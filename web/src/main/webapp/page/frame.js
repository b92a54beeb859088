// What every page does around its own contents: texts, languages, who is signed in, and asking them in between.

import "./anchor.js";
import { forgetClusterState, markSilent, showClusterState, watchClusterState } from "./clusterstate.js";
import { h } from "./dom.js";
import { showHelp } from "./help.js";
import { errorNote, loading, pause } from "./loading.js";
import { forgetWho, learnWho, may, showMe } from "./me.js";
import { Refusal, isSignedIn, leave, whenLeft } from "./node.js";
import { showSearch } from "./search.js";
import { loadTexts, t } from "./text.js";
import { showWho, startWho } from "./who.js";

const $ = (id) => document.getElementById(id);

export { pause };

let drawPage = () => {};

export const redraw = () => drawPage();

// Why a request came to nothing, in a sentence and its next step.
export function refused(failed) {
  if (!(failed instanceof Refusal)) {
    return t("who.silent");
  }
  const { detail, next, fields } = failed.problem;
  // The advice for a field is in the detail; the general one speaks of a request.
  return `${detail} ${fields ? "" : next ?? ""}`.trim();
}

// Reads what a page shows, and again until the node has told it; `model.silent` says meanwhile why there is nothing new.
// A part that somebody may not see is asked for once.
export async function readUntilAnswered({ model, read, draw }) {
  for (;;) {
    model.forbidden = false;
    try {
      await read();
      model.silent = null;
      model.loaded = true;
    } catch (failed) {
      model.silent = refused(failed);
      model.forbidden = failed.problem?.status === 403;
    }
    draw();
    if (model.silent === null || model.forbidden || !isSignedIn()) {
      return;
    }
    await pause(2000);
  }
}

// Why the node tells nothing, and why it refused what a person asked for: the one must not hide the other.
export function complaints({ silent, problem, forbidden = false }) {
  return [silent && errorNote(silent, !forbidden), problem && errorNote(problem, false)].filter(Boolean);
}

// The same with a loading state, for a page that is read by readUntilAnswered.
export function loadState(model) {
  return [...complaints(model), !model.loaded && !model.silent && loading()];
}

function languages(view) {
  $("language").replaceChildren(...view.languages.map((one) =>
    h("option", { value: one.tag, lang: one.tag, selected: one.tag === view.language }, one.name)));
  $("language").setAttribute("aria-label", t("page.language"));
}

// A language that somebody has chosen is asked for until the node answers, or until another one is chosen.
async function texts(chosen = () => undefined) {
  for (;;) {
    try {
      return await loadTexts(chosen());
    } catch (failed) {
      await pause(1000);
    }
  }
}

// `entered` is called when somebody is there and their permissions are known, `left` when they are gone, and `draw`
// whenever the page has to be shown anew.
export async function openPage({ entered, left, draw }) {
  const show = () => {
    $("all").hidden = !isSignedIn();
    $("page-head").hidden = !isSignedIn();
    showClusterState();
    showHelp();
    showSearch(isSignedIn() && may("cluster.read"));
    draw();
  };
  const come = async () => {
    showWho();
    show();
    while (isSignedIn()) {
      const sentAt = Date.now();
      try {
        await learnWho();
        watchClusterState();
        show();
        entered();
        return;
      } catch (failed) {
        if (failed instanceof Refusal && failed.problem.code === "TOO_MANY_ATTEMPTS") {
          leave(refused(failed));
        } else if (isSignedIn()) {
          markSilent(sentAt);
        }
        await pause(1000);
      }
    }
  };
  languages(await texts());
  drawPage = draw;
  $("language").addEventListener("change", async () => {
    languages(await texts(() => $("language").value));
    showMe();
    showWho();
    show();
  });
  whenLeft((problem) => {
    left();
    forgetWho();
    forgetClusterState();
    showWho(problem);
    show();
  });
  startWho(come);
  if (isSignedIn()) {
    come();
  }
}
