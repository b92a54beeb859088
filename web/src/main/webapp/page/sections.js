// The page of one instance: what is the matter, what can be done and at what cost, what happened.

import { teardownCard } from "../protect/teardown.js";
import { whyUnable } from "./act.js";
import { command, withCommands } from "./command.js";
import { copiesPanel } from "./copies.js";
import { expectedDowntime } from "./cost.js";
import { h } from "./dom.js";
import { eventList } from "./event.js";
import { evidenceLines } from "./evidence.js";
import { banner, linkTo, operation, stale } from "./headline.js";
import { lastCopy, lastCopyLoss } from "./lastcopy.js";
import { list } from "./list.js";
import { link } from "./listing.js";
import { loading } from "./loading.js";
import { may } from "./me.js";
import { MOVE_COLUMNS, steps } from "./moving.js";
import { drawing } from "./pair.js";
import { fact, sign } from "./parts.js";
import { hasTrouble, serviceLists } from "./services.js";
import { setAsideCard } from "./setaside.js";
import { ACTIONS, assess, offer } from "./situation.js";
import { tabs } from "./tabs.js";
import { caller, clock, duration, message, number, said, t, word } from "./text.js";
import { whyPanel } from "./why.js";

const isLoss = ({ key }) => key.startsWith("preview.");
const COSTLY = ["SWITCHOVER", "FAILOVER", "FALLBACK"];
const REACHED = { CONFIRMED: "good", ELSEWHERE: "alarm", UNHEARD: "alarm" };

export function page(model) {
  const { copies, elsewhere, events, evidence, move, name, problem, view, why } = model;
  const group = view?.groups[0];
  if (!group) {
    return h("main", { id: "all" }, problem ? h("p", { class: "card problem" }, withCommands(problem)) : stale(model) || loading());
  }
  const [instance] = group.instances;
  const [found] = assess(view);
  return h("main", { id: "all", class: model.staleSeconds ? "old" : null },
    stale(model),
    elsewhere && h("p", { class: "elsewhere alarm", role: "status" }, sign("alarm"), h("span", {}, said(elsewhere.what)),
      linkTo(elsewhere.instance)),
    operation(model),
    banner(found, evidenceLines(evidence)),
    instance.hold && held(instance),
    tabs(
      ["overview", "nav.overview", [
        h("section", { class: "card", "data-key": "pair" }, drawing(view, instance), advice(group, instance)),
        move && steps(move),
        h("div", { class: "two even", "data-key": "two" }, actions(model, group, instance), losses(why, instance)),
      ]],
      ["services", "services.and-data", [serviceLists(model, [instance]), setAsideCard(model)], (hasTrouble(instance) || model.setAside.length > 0) && sign("warn")],
      instance.copies && ["backups", "clusterbackup.title", copiesPanel(view, instance, copies[name])],
      ["past", "moves.title", h("div", { id: "past" }, past(model.moves ?? []))],
      ["last", "events.title", h("section", { class: "card", id: "last" }, eventList(events, name))],
      ["why", "instance.details", [
        h("section", { class: "card", id: "why", "data-key": "why" }, h("h2", {}, group.name, " ", h("small", {}, group.description)),
          h("dl", {}, facts(view, group, instance), group.states.map(nodeState)),
          whyPanel(why && { ...why, facts: why.facts.filter((one) => !isLoss(one)) })),
        teardownCard([group], name),
      ]]));
}

// In the words of the systems that Understudy replaces.
function nodeState({ node, state, pairState, reason }) {
  return h("div", {}, h("dt", {}, node), h("dd", {}, word("state", state), pairState && ` · ${word("pair-state", pairState)}`,
    ![null, undefined, "NORMAL", "UNKNOWN"].includes(reason) && ` (${word("reason", reason)})`));
}

function held({ name, hold }) {
  return h("section", { class: "note busy", "data-key": "hold" }, sign("busy"), h("div", {},
    h("p", {}, t("hold.who", { by: caller(hold.by), since: clock(hold.since), reason: hold.reason })),
    h("p", {}, t("hold.until", { until: clock(hold.until), left: duration(Math.max(0, hold.leftMillis) / 1000) }))),
  h("button", { type: "button", "data-do": "extend", "data-instance": name }, t("hold.extend")));
}

// The advice of the gravest state, where the headline does not say it already.
function advice({ states }, { headline }) {
  const grave = ["WARN", "ALARM"];
  const key = states.find((one) => grave.includes(one.adviceGravity))?.advice;
  const told = key && (key.startsWith("advice.") ? key : `advice.${key}`);
  return told && told !== headline.next.key && !grave.includes(headline.gravity) && h("p", { class: "because" }, withCommands(t(told)));
}

function actions(model, group, instance) {
  const offers = ACTIONS.map((kind) => ({ kind, can: offer(model.view, group, instance, kind) }));
  const open = offers.filter(({ can }) => can.offered);
  const shut = offers.filter(({ can }) => !can.offered);
  const row = (name, text, act = name) => h("li", { class: "action", "data-key": name },
    h("div", {}, h("b", {}, t(`action.${name}`)), h("p", {}, h("small", {}, text))),
    h("button", { type: "button", "data-do": act, "data-instance": instance.name }, t("act.ask", { action: t(`action.${name}`) })));
  return h("section", { class: "card", "data-key": "actions" },
    h("h2", {}, t("act.title")),
    !may("instance.move") && !may("instance.hold") && h("p", {}, t("act.not-yours")),
    h("ul", { class: "rows" },
      open.map(({ kind, can }) => row(kind, cost(model, instance, kind, can))),
      !instance.hold && row("HOLD", t("act.hold"), "hold")),
    may("instance.rehearse") && h("p", {}, link("rehearsals", { instance: instance.name }, t("rehearsals.title"))),
    shut.length > 0 && h("details", {}, h("summary", {}, t("act.not-now", { number: number(shut.length) })),
      h("dl", { class: "reasons" }, shut.map(({ kind, can }) =>
        fact(`action.${kind}`, t(`button.${can.why}`), whyUnable(instance, can).map((reason) => ` ${reason}`))))));
}

// What comes of it, for how long clients wait, what is lost.
function cost({ copies }, instance, kind, can) {
  const values = { instance: instance.name, active: can.active, target: can.target };
  const about = expectedDowntime(instance);
  return [t(`confirm.${kind}`, values), COSTLY.includes(kind) && [
    " ", lastCopy(instance, copies[instance.name]) ? t("cost.last-copy") : about === null ? null : t("act.wait", { time: duration(about / 1000) }), " ",
    can.loss ? t("confirm.FAILOVER-loss", values) : lastCopyLoss(instance, copies[instance.name], can.target) ?? t("act.no-loss"),
  ]];
}

// What the loss of each member would do; the node tells it in sentences.
function losses(why, instance) {
  const told = (why?.facts ?? []).filter(isLoss);
  const all = told.length > 0 ? told : instance.preview ?? [];
  return all.length > 0 && h("section", { class: "card", "data-key": "losses" }, h("h2", {}, t("instance.preview")),
    h("ul", { class: "rows" }, all.map((one) => h("li", {}, said(one)))));
}

function past(moves) {
  return list({
    name: "moves", title: "moves.title", rows: moves, key: (move) => move.epoch, empty: "moves.none", tone: (move) => !move.succeeded && "alarm",
    columns: MOVE_COLUMNS,
  });
}

function facts(view, group, instance) {
  return [
    fact("group.assignment", word("assignment", group.assignment)),
    fact("group.failover", word("mode", group.failover)),
    fact("group.fallback", word("mode", group.fallback)),
    view.protection && fact("cluster.protection", said(view.protection.by)),
    !view.casting && fact("group.on-quorum-loss", word("quorum-loss", group.onQuorumLoss)),
    fact("instance.assigned", instance.assigned ?? "–", " ", h("small", {}, word("reason", instance.reason))),
    fact("instance.epoch", number(instance.epoch), " ",
      instance.leaseLeftMillis != null && h("small", {}, t("instance.lease"), " ", duration(instance.leaseLeftMillis / 1000))),
    fact("instance.protection", instance.cold && instance.protection === "NONE" ? t("copies.protection")
      : instance.protection === "SYNCHRONOUS" && (instance.files?.length > 0 || instance.takeover?.unreplicated?.length > 0)
        ? t(instance.takeover?.unreplicated?.length > 0 ? "instance.protection-partial" : "instance.protection-files")
        : word("protection", instance.protection)),
    instance.inSync?.length > 0 && fact("instance.in-sync", instance.inSync.join(", ")),
    instance.addressStates?.length > 0 && fact("instance.addresses", instance.addressStates.map(address)),
    instance.ports?.length > 0 && fact("instance.ports", instance.ports[0].ports.join(", "), instance.ports.map((it) =>
      h("div", {}, sign(it.state === "OFF" ? "warn" : "good"), `${it.node} `, h("small", {}, word("gate", it.state),
        it.problem ? ` (${message(it)})` : null)))),
    instance.waiting?.length > 0 && fact("instance.waiting", sign("warn"), instance.waiting.map((one) =>
      h("div", {}, t(`waiting.${one.command ? one.part : "NODE"}`, one), " ", one.command && command(one.command)))),
    instance.phase && h("div", {}, h("dt", {}, t("instance.here", { node: view.node })), h("dd", {}, word("here", instance.phase))),
  ];
}

function address(one) {
  const details = [one.by, one.reached === "CONFIRMED" ? null : one.mac,
    one.confirmedAfterMillis != null ? duration(one.confirmedAfterMillis / 1000) : null,
    one.rival ? t("rival", { mac: one.rival }) : null, message(one)].filter((it) => it);
  return h("div", {}, sign(one.rival ? "alarm" : REACHED[one.reached] ?? "warn"), `${one.address} → ${one.node} `,
    h("small", {}, word("reached", one.reached), details.length > 0 ? ` (${details.join(", ")})` : null));
}
