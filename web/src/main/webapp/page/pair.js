// An instance's two nodes, drawn: home is always left, the backup right, and only the address changes sides.

import { expectedDowntime } from "./cost.js";
import { h } from "./dom.js";
import { link, mark } from "./listing.js";
import { isOutOfSight, stoppedTone } from "./situation.js";
import { because, bytes, duration, millis, number, said, t, word } from "./text.js";

const MOST_ADDRESSES = 2;
const member = (view, name) => view.members.find((one) => one.name === name);
const isSilent = (view, name) => ["SILENT", "GONE"].includes(member(view, name)?.contact);

export function drawing(view, instance) {
  const { home, backup } = instance;
  const alone = home === backup;
  return h("figure", { class: `pair${alone ? " alone" : ""}`, "aria-label": said(instance.headline.what) },
    address(instance),
    node(view, instance, home, "node.home"),
    !alone && wires(view, instance),
    !alone && node(view, instance, backup, "node.backup"),
    !alone && votes(view, instance));
}

function address({ active, addresses, backup, headline, home }) {
  if (!addresses?.length) {
    return null;
  }
  const names = addresses.map((one) => one.split(/[\s/]/)[0]);
  const more = names.length - MOST_ADDRESSES;
  const shown = h("b", {}, names.slice(0, MOST_ADDRESSES).join(", "), more > 0 && ` +${number(more)}`);
  if (active) {
    return h("p", { class: `address${active === backup && home !== backup ? " right" : ""}` }, t("pair.reach"), " ", shown);
  }
  return h("p", { class: "address none" }, mark(headline.gravity === "ALARM" ? "alarm" : "busy", [t(isOutOfSight({ headline }) ? "pair.unseen-has" : "pair.nobody-has"), " ", shown]));
}

function node(view, instance, name, place) {
  const [severity, text] = nodeStatus(view, instance, name);
  const ready = severity === "good" && instance.promotable && instance.promotableNode === name && expectedDowntime(instance);
  return h("div", { class: `node${instance.active === name ? " active" : ""}${severity === "alarm" ? " alarm" : ""}`, "data-key": name },
    h("p", {}, h("b", {}, link("members", { name }, name)), " ", h("small", {}, t(place), name === view.node && ` · ${t("node.here")}`)),
    h("p", {}, mark(severity, text)),
    ready && h("p", {}, h("small", {}, t("pair.takes", { time: duration(ready / 1000) }))),
    member(view, name) && h("p", {}, h("small", {}, member(view, name).address)));
}

// How a node stands to the instance, in a word; what has failed on it first.
export function nodeStatus(view, instance, name) {
  const here = (list) => (list ?? []).filter((one) => one.node === name);
  // A service that runs on both nodes is not critical, but clients depend on it at the active one.
  const { situation, what } = instance.headline;
  const needed = situation === "service-down" && instance.active === name && what.values.service;
  const failed = here(instance.services).find((one) => ["DOWN", "FAILED"].includes(one.condition) && (one.critical || one.name === needed))
    ?? here(instance.databases).find((one) => one.role === "FAILED");
  if (isSilent(view, name)) {
    const { contact, sinceMillis } = member(view, name);
    return ["warn", sinceMillis == null ? word("contact", contact)
      : t("contact.since", { contact: word("contact", contact), time: duration(sinceMillis / 1000) })];
  }
  if (failed) {
    return ["alarm", t("pair.fails", { what: failed.name })];
  }
  // The node's own checks have a colon in their names.
  const lacking = here(instance.services).filter((one) => !one.name.includes(":") && (stoppedTone(instance, one) || !["RUNNING", "STOPPED"].includes(one.condition)));
  const names = lacking.map((one) => one.name).join(", ");
  const tone = lacking.some((one) => stoppedTone(instance, one) === "alarm") ? "alarm" : lacking.every((one) => one.condition === "STARTING") ? "busy" : "warn";
  if (instance.active === name) {
    return names ? [tone, t("pair.serves-without", { names })] : ["good", t("pair.serves")];
  }
  if (instance.active === null && instance.headline.gravity === "BUSY") {
    return instance.holder === name ? ["busy", word("here", "TAKING")] : ["quiet", t("pair.rests")];
  }
  if (here(instance.databases).some((one) => one.role === "RESYNCING")) {
    return ["busy", word("role", "RESYNCING")];
  }
  if (instance.promotableNode === name && instance.promotable && names) {
    return [tone, t("pair.ready-without", { names })];
  }
  if (instance.promotableNode === name) {
    return instance.promotable ? ["good", t("pair.ready")]
      : [instance.hold ? "quiet" : "warn", because(instance.promotableReasons, name)[0] ?? t("pair.rests")];
  }
  return ["quiet", t("pair.rests")];
}

function wires(view, instance) {
  const other = { [instance.home]: instance.backup, [instance.backup]: instance.home }[view.node];
  return h("div", { class: "wires" }, data(instance), other && beat(view, other));
}

function wire(kind, above, below) {
  return h("div", { class: `wire ${kind}` }, h("span", {}, above), h("i", {}), h("span", {}, below));
}

// From the databases that take writes to those that follow them.
function data({ backup, databases, home }) {
  const primary = (databases ?? []).find((one) => one.role === "PRIMARY");
  if (!primary) {
    return null;
  }
  const copies = databases.filter((one) => one.node !== primary.node);
  const way = primary.node === home ? "to" : "fro";
  const lacking = copies.find((one) => one.role === "RESYNCING");
  if (lacking) {
    return wire(`${way} busy moving`, t("pair.data"), t("databases.resync", { percent: number(lacking.resyncPercent ?? 0) }));
  }
  if (!primary.standbyAttached) {
    return wire(`${way} cut`, t("pair.data"), t("databases.detached"));
  }
  const lag = copies.reduce((sum, one) => sum + (one.lagBytes ?? 0), 0);
  return wire(way, t("pair.data"), lag === 0 ? t("databases.no-lag") : t("pair.behind", { size: bytes(lag) }));
}

function beat(view, other) {
  const { meanResponseMillis } = member(view, other) ?? {};
  return isSilent(view, other) ? wire("beat cut", t("pair.heartbeat"), t("pair.none"))
    : wire("beat", t("pair.heartbeat"), meanResponseMillis == null ? "–" : millis(meanResponseMillis));
}

// Who else votes on who may serve.
function votes(view, { backup, home }) {
  const others = view.members.filter((one) => one.seat && ![home, backup].includes(one.name));
  return others.length > 0 && h("p", { class: "votes" }, h("span", {}, others.map((one) => [
    isSilent(view, one.name) ? mark("warn", `${one.name}: ${word("contact", one.contact)}`)
      : mark("good", t("pair.votes", { node: one.name })),
    " ", h("small", {}, one.address), " "])));
}
