// The Overview of all instances: what the node says of them, each second.

import { mountDashboard } from "../dashboard/dashboard.js";
import { letButtonsAct } from "./act.js";
import { leaveTroubleToPage, setOverview } from "./clusterstate.js";
import { watchCopies } from "./copying.js";
import { h, morph } from "./dom.js";
import { readEvidence } from "./evidence.js";
import { openPage, pause } from "./frame.js";
import { hideWhatIsNotAllowed } from "./me.js";
import { ask } from "./node.js";
import { page } from "./render.js";
import { t } from "./text.js";
import { newModel, watchEvents, watchNode } from "./watch.js";

const $ = (id) => document.getElementById(id);

// `view` has the instances that need attention, and `others` a summary of the rest.
const fresh = () => newModel({ others: [], evidence: {} });
const model = fresh();
const dashboard = h("div");

function draw() {
  morph($("all"), page(model));
  if (!dashboard.isConnected) {
    $("dashboard-slot")?.append(dashboard);
  }
  hideWhatIsNotAllowed($("all"));
  const view = model.view;
  $("name").textContent = t("page.overview");
  document.title = view ? `${view.cluster} – Understudy` : "Understudy";
}

async function read() {
  const { cluster, others } = await ask("cluster/overview");
  setOverview({ cluster, others });
  model.view = cluster;
  model.others = others;
}

async function watchEvidence() {
  for (;;) {
    if (model.view && !document.hidden) {
      const shown = model.view.groups.flatMap((group) => group.instances);
      model.evidence = Object.fromEntries(await Promise.all(shown.map(async (one) => [one.name, await readEvidence(one)])));
    }
    await pause(model.view ? 5000 : 300);
  }
}

async function begin() {
  leaveTroubleToPage();
  await openPage({ entered: () => {}, left: () => Object.assign(model, fresh()), draw });
  letButtonsAct({ model, draw });
  watchNode({ model, read, draw });
  mountDashboard(dashboard);
  watchEvidence();
  watchEvents({ model, most: 1, draw: () => {} });
  // The confirmation of a failover shows the age of the backups.
  watchCopies({ model, ask, draw });
}

begin();
