// The page of one instance, named in its address: asked for each second, and more often while it moves.

import { letButtonsAct } from "./act.js";
import { leaveTroubleToPage, setOverview } from "./clusterstate.js";
import { watchCopies } from "./copying.js";
import { morph } from "./dom.js";
import { readEvidence } from "./evidence.js";
import { openPage, pause, refused } from "./frame.js";
import { hideWhatIsNotAllowed } from "./me.js";
import { Refusal, ask, isSignedIn } from "./node.js";
import { follow } from "./moving.js";
import { page } from "./sections.js";
import { followLogs } from "./servicelog.js";
import { watchSetAside } from "./setaside.js";
import { newModel, watchEvents, watchNode } from "./watch.js";

const EVENTS_SHOWN = 10;
const $ = (id) => document.getElementById(id);
const name = new URLSearchParams(location.search).get("name") ?? "";
const path = `instances/${encodeURIComponent(name)}`;

// `served` is the node that was last seen to serve, `move` the one that is being watched, `log` the one that is followed,
// `evidence` the last words of a service that fails.
const fresh = () => newModel({
  name, moves: null, why: null, problem: null, elsewhere: null, served: null, move: null, log: null, evidence: null,
  setAside: [], setAsideProblem: null,
});
const model = fresh();

function draw() {
  morph($("all"), page(model));
  hideWhatIsNotAllowed($("all"));
  $("name").textContent = name;
  document.title = `${name} – Understudy`;
}

async function read() {
  try {
    const view = await ask(`cluster?instance=${encodeURIComponent(name)}`);
    const instance = view.groups[0]?.instances[0];
    if (instance && (model.moves === null || instance.lastMove && instance.lastMove.epoch !== model.moves[0]?.epoch)) {
      model.moves = await ask(`${path}/moves`);
    }
    model.view = view;
    model.problem = null;
    if (instance) {
      const asked = model.operation?.view;
      model.move = follow(model.move, { asked, instance, moves: model.moves, served: model.served, view }, Date.now());
      model.served = instance.active ?? model.served;
    }
  } catch (failed) {
    if (!(failed instanceof Refusal) || failed.problem.status !== 404) {
      throw failed;
    }
    model.view = null;
    model.problem = refused(failed);
  }
}

// What both nodes say of their reasons, and whether another instance is down meanwhile.
async function watchReasons() {
  for (;;) {
    if (isSignedIn() && model.view && !document.hidden) {
      try {
        model.why = await ask(`${path}/explanation`);
        const overview = await ask("cluster/overview");
        setOverview(overview);
        const { headline } = overview.cluster;
        model.elsewhere = headline?.gravity === "ALARM" && headline.instance !== name ? headline : null;
        model.evidence = await readEvidence(model.view.groups[0].instances[0]);
        draw();
      } catch (failed) {
        // What the node does not say is left as it was; that it is silent is told by the state.
      }
    }
    await pause(model.view ? 5000 : 300);
  }
}

async function begin() {
  leaveTroubleToPage();
  await openPage({ entered: () => {}, left: () => Object.assign(model, fresh()), draw });
  letButtonsAct({ model, draw });
  watchNode({ model, read, draw, pace: () => model.move && !model.move.over ? 250 : 1000 });
  watchEvents({ model, filter: `instance=${encodeURIComponent(name)}`, most: EVENTS_SHOWN, draw });
  watchCopies({ model, ask, draw });
  watchReasons();
  followLogs(model, draw);
  watchSetAside(model, draw);
}

begin();
