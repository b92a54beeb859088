// What is said first: the node's headline with the one next step, and what came of what a person asked for.

import { peerLinks } from "./clusterstate.js";
import { withCommands } from "./command.js";
import { h } from "./dom.js";
import { retryButton } from "./loading.js";
import { may } from "./me.js";
import { sign } from "./parts.js";
import { offer } from "./situation.js";
import { clock, duration, millis, number, said, t } from "./text.js";

const DAY_MILLIS = 86400000;

// In an answer that is old nothing can be relied on: all else is paled.
export function stale({ staleSeconds }) {
  return staleSeconds > 0 && h("section", { class: "banner alarm", "data-key": "stale", role: "alert" }, sign("alarm"),
    h("div", {}, h("h2", {}, t("page.stale", { seconds: number(staleSeconds) })), h("p", {}, t("page.stale-next"))),
    peerLinks(), retryButton());
}

// `found` is an entry of situation.js.
export function banner(found, ...more) {
  return h("section", { class: `banner ${found.severity}`, "data-key": "banner", role: "status" },
    sign(found.severity),
    h("div", {},
      h("p", { class: "severity" }, t(`severity.${found.severity}`), found.severity !== "good" && since(found)),
      h("h2", {}, said(found.what)),
      found.why && found.severity !== "good" && h("p", {}, withCommands(said(found.why))),
      h("p", { class: "advice" }, withCommands(nextStep(found))), more),
    remedy(found));
}

// For a day after a failover, copied files may still need the operator.
function nextStep({ severity, next, instance }) {
  const move = instance?.lastMove;
  const lossy = severity === "good" && move?.kind === "FAILOVER" && instance.files?.length > 0 && Date.now() - Date.parse(move.time) < DAY_MILLIS;
  return lossy ? t("files.after-failover", { instance: instance.name }) : said(next);
}

function since(found) {
  return found.since == null ? null : [" · ", t("page.since", { time: clock(found.since), span: duration(found.sinceMillis / 1000) })];
}

// The button for the next step. Where a change is the likely cause, that is the rollback.
export function remedy({ remedy: kind, instance, next }) {
  if (/^next\.(roll-back|undo-or-restart)/.test(next.key) && may("configuration.change")) {
    return h("a", { class: "button main", href: `configuration.html?rollback=${encodeURIComponent(next.values.version)}` },
      t("remedy.ROLLBACK", next.values));
  }
  if (next.key === "next.peer-is-off" && may("instance.accept-loss")) {
    return h("button", { type: "button", "data-do": "PEER_IS_OFF", "data-instance": instance.name }, t("peer-off.button", next.values));
  }
  if (next.key === "next.split-settled") {
    return h("a", { class: "button main", href: "splits.html" }, t("cluster.review-split"));
  }
  if (!kind) {
    return null;
  }
  const service = next.values?.service;
  const node = kind === "START_SERVICE" ? next.values?.on ?? instance.active : offer(null, null, instance, kind).target;
  return h("button", {
    type: "button", class: "main", "data-do": kind === "RELEASE" ? "release" : kind, "data-instance": instance.name,
    "data-service": service, "data-node": node,
  }, t(`remedy.${kind}`, { instance: instance.name, service, node }));
}

// The way to an instance's own page.
export function linkTo(instance, text = t("overview.open", { instance })) {
  return h("a", { href: `instance.html?name=${encodeURIComponent(instance)}` }, text);
}

export function operation({ operation: running }) {
  if (!running) {
    return null;
  }
  const { id, instance, kind, lost, message, next, phases, state } = running.view;
  const severity = { RUNNING: "busy", DONE: "good" }[state] ?? "alarm";
  const key = lost ? "operation.unknown" : `operation.${state}`;
  const explained = ["LAST_COPY_STARTED", "MOVE_WAITING"].includes(phases?.at(-1)?.name ?? "");
  return h("section", { class: `note ${severity}`, "data-key": `operation-${id}`, role: "status" },
    sign(severity),
    h("div", {},
      h("p", {}, h("strong", {}, t(key, {
        action: t(`action.${kind}`), instance, time: phases?.length > 0 ? millis(phases.at(-1).afterMillis) : "",
      })), " ", severity === "alarm" || explained ? message : null),
      severity === "alarm" && next && h("p", {}, t("next.label"), ": ", withCommands(next))),
    state !== "RUNNING" && h("button", { type: "button", class: "quiet", "data-do": "dismiss" }, t("action.close")));
}
