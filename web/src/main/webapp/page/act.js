// What operators do to an instance: each act says first what it costs, and is followed to its end.

import { command } from "./command.js";
import { moveLoss } from "./copies.js";
import { lastCopy, lastCopyLoss } from "./lastcopy.js";
import { may } from "./me.js";
import { COPY_ACTIONS, copy } from "./copying.js";
import { expectedDowntime } from "./cost.js";
import { buttons, isAsking, openDialog } from "./dialog.js";
import { h } from "./dom.js";
import { pause } from "./frame.js";
import { holdForm, holdRequest } from "./hold.js";
import { Refusal, ask, isSignedIn } from "./node.js";
import { sign } from "./parts.js";
import { peerOffForm } from "./protection.js";
import { actOnService } from "./servicecontrols.js";
import { offer } from "./situation.js";
import { because, duration, number, t } from "./text.js";

const LOST_AFTER = 180000;
const MOVES = ["SWITCHOVER", "FAILOVER", "FALLBACK"];
const $ = (id) => document.getElementById(id);
const path = (instance, rest) => `instances/${encodeURIComponent(instance)}/${rest}`;
const posted = (body) => ({ method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });

function notBegun(kind, instance, failed) {
  const problem = failed instanceof Refusal ? failed.problem : null;
  return {
    id: "none", kind, instance, phases: [], state: problem ? "REFUSED" : "FAILED",
    message: problem ? problem.detail : t("operation.unknown"), next: problem?.next ?? null,
  };
}

function find(view, name) {
  for (const group of view?.groups ?? []) {
    const instance = group.instances.find((one) => one.name === name);
    if (instance) {
      return { group, instance };
    }
  }
  return null;
}

// Lets the buttons of a page act. `model` holds the state that they are about, and takes what comes of them.
export function letButtonsAct({ model, draw }) {
  const shown = (view) => {
    model.operation = view && { view };
    draw();
  };
  const page = { model, ask, draw, notBegun };
  document.addEventListener("click", (event) => {
    const { do: kind, instance } = event.target.closest("button[data-do]")?.dataset ?? {};
    if (kind === "dismiss") {
      shown(null);
    } else if (["hold", "extend", "release"].includes(kind)) {
      askHold(kind, instance, shown, find(model.view, instance)?.instance.hold?.reason);
    } else if (kind?.endsWith("_SERVICE")) {
      actOnService(event.target.closest("button").dataset, (failed) => shown(failed ? notBegun(kind, instance, failed) : null));
    } else if (COPY_ACTIONS.includes(kind)) {
      copy(event.target.closest("button").dataset, page);
    } else if (kind === "PEER_IS_OFF") {
      openDialog(peerOffForm(model.view, instance), () =>
        move(model, "FAILOVER", instance, { peerIsOff: true, comment: $("ask-comment").value }, shown));
    } else if (kind) {
      askMove(page, kind, instance, shown);
    }
  });
}

async function send(kind, instance, request, shown) {
  try {
    await request();
    shown(null);
  } catch (failed) {
    shown(notBegun(kind, instance, failed));
  }
}

function askHold(kind, instance, shown, reason) {
  openDialog(holdForm(kind, instance, reason), () => {
    const { path: where, options } = holdRequest(kind, instance, (id) => $(id).value.trim());
    send(kind === "release" ? "RELEASE" : "HOLD", instance, () => ask(where, options, 15000), shown);
  });
}

function askMove({ model }, kind, name, shown) {
  const found = find(model.view, name);
  if (!found || isAsking()) {
    return;
  }
  const can = offer(model.view, found.group, found.instance, kind);
  openDialog(confirmation(kind, found.instance, can, model.copies[name]), () =>
    move(model, kind, name, { acceptLoss: $("ask-loss")?.checked ?? false, comment: $("ask-comment").value }, shown));
}

function confirmation(kind, instance, can, copies) {
  const values = { instance: instance.name, active: can.active, target: can.target, action: t(`action.${kind}`) };
  const copied = MOVES.includes(kind) && lastCopy(instance, copies);
  return [
    h("h2", {}, t("confirm.title", values)),
    h("table", { class: "cost" }, h("tbody", {},
      MOVES.includes(kind) && [
        line("cost.wait", copied ? t("cost.last-copy") : waiting(instance)),
        line("cost.lost", lost(instance, can, copies, values)),
      ],
      line("cost.then", t(`confirm.${kind}`, values)))),
    can.loss && h("label", { class: "check" }, h("input", { type: "checkbox", id: "ask-loss", required: true }), " ",
      t("action.accept-loss")),
    h("label", {}, h("span", {}, t("action.comment")), h("input", { id: "ask-comment", maxlength: 500, autocomplete: "off" })),
    // After the comment: the first field has the focus, and a typed space would tick this box.
    copied && !can.loss && may("instance.accept-loss") && h("label", { class: "check" },
      h("input", { type: "checkbox", id: "ask-loss" }), " ",
      h("span", {}, t("action.skip-last-copy"), " ", h("small", {}, moveLoss(copies, can.target)))),
    h("details", {}, h("summary", {}, t("cost.command")),
      command(`understudy ${{ FALLBACK: "failback", RECOVER: "instance recover", RESYNC: "db resync" }[kind] ?? kind.toLowerCase()} ${instance.name}${can.loss ? " --accept-loss" : ""}`)),
    buttons(t("action.now", values), true),
  ];
}

function line(key, ...value) {
  return h("tr", {}, h("th", { scope: "row" }, t(key)), h("td", {}, value));
}

function waiting(instance) {
  const about = expectedDowntime(instance);
  return about === null ? t("cost.first") : [h("strong", {}, t("cost.about", { time: duration(about / 1000) })), " ",
    h("small", {}, t("cost.measured", { number: number(instance.takeover.measuredMoves) }))];
}

function lost(instance, can, copies, values) {
  if (can.loss) {
    return h("span", { class: "problem" }, t("confirm.FAILOVER-loss", values));
  }
  const recentFiles = !instance.active && instance.files?.length > 0 && t("files.loss");
  const loss = lastCopyLoss(instance, copies, can.target) || recentFiles;
  return loss ? h("span", { class: "problem" }, loss) : [sign("good"), h("strong", {}, t("cost.none"))];
}

// What keeps the other node from taking over, where that is why an action is not offered.
export function whyUnable(instance, can) {
  return ["no-other-unable", "no-not-in-sync"].includes(can.why) ? because(instance.promotableReasons, can.target) : [];
}

async function move(model, kind, instance, body, shown) {
  let begun = null;
  const tell = (view) => {
    // The later request is the one that a person looks at.
    if (begun === null || view === begun || model.operation?.view.id === begun.id) {
      shown(view);
    }
  };
  try {
    begun = await ask(path(instance, kind.toLowerCase()), posted(body), 15000);
    tell(begun);
    await follow(begun, tell);
  } catch (failed) {
    tell(notBegun(kind, instance, failed));
  }
}

// The node that acts ends every operation in time; one that makes a copy anew may take hours. While that node is not
// heard, the other one answers with a code and without a kind: for so long at most it is waited for.
async function follow(begun, shown) {
  const began = Date.now();
  let heard = began;
  let view = begun;
  while (view.state === "RUNNING" && isSignedIn()) {
    await pause(Date.now() - began < 60000 ? 400 : 3000);
    let forgotten = false;
    try {
      const answer = await ask(`operations/${encodeURIComponent(begun.id)}`);
      if (answer.kind) {
        heard = Date.now();
        view = answer;
        shown(view);
      }
    } catch (failed) {
      forgotten = failed instanceof Refusal && failed.problem.status === 404;
    }
    if (forgotten || Date.now() - heard > LOST_AFTER) {
      shown({ ...view, state: "FAILED", message: "", lost: true });
      return;
    }
  }
}
