// The headline to say first, and the actions to offer. No page, no network.

const ORDER = ["good", "away", "busy", "warn", "alarm"];

export const ACTIONS = ["SWITCHOVER", "FAILOVER", "FALLBACK", "RECOVER", "RESYNC"];

export function otherNode(instance, node) {
  return node === instance.home ? instance.backup : instance.home;
}

export function severity(instance) {
  return instance.headline.gravity.toLowerCase();
}

// The tone of a service that is stopped where it should run; false for any other.
export function stoppedTone(instance, { condition, byHand, critical, mode, name, node }) {
  if (condition !== "STOPPED" || !(byHand || critical && node === instance.active && mode === "AUTOMATIC")) {
    return false;
  }
  const onBoth = instance.services.some((one) => one.name === name && one.node !== node && (one.byHand || one.condition !== "STOPPED"));
  return node === instance.active && (critical || onBoth) ? "alarm" : "warn";
}

// The node that answers is cut off: another one may serve the instance.
export function isOutOfSight({ headline }) {
  return ["cut-off", "waits-for-peer"].includes(headline.situation);
}

// The headlines of all instances as the node tells them, the gravest first.
export function assess(view) {
  return gravestFirst(view.groups.flatMap((group) => group.instances.map((instance) => entry(view, instance.headline, instance))));
}

// The cluster's headline if it is an alarm of no instance, such as a full disk.
export function clusterAlarm(view) {
  return view.headline && !view.headline.instance ? entry(view, view.headline, null) : null;
}

function entry(view, { gravity, what, why, next, sinceMillis, remedy }, instance) {
  // By the node's own clock: an answer that grows old tells the same time.
  const since = sinceMillis == null ? null : Date.parse(view.time) - sinceMillis;
  return { severity: gravity.toLowerCase(), what, why, next, since, sinceMillis, remedy, instance };
}

function gravestFirst(found) {
  return found.sort((a, b) => ORDER.indexOf(b.severity) - ORDER.indexOf(a.severity));
}

// What the node says of an action; the one that acts may still refuse. `why` is a key of "button.".
export function offer(view, group, instance, kind) {
  const active = instance.active;
  const target = kind === "FALLBACK" ? instance.home
    : kind === "FAILOVER" ? instance.backup : otherNode(instance, active ?? instance.home);
  const from = kind === "FALLBACK" ? instance.backup : kind === "FAILOVER" ? instance.home : active;
  const said = instance.actions?.find((one) => one.kind === kind) ?? { offered: false, why: "no-under-way" };
  return {
    offered: said.offered, why: said.why, target, active: from ?? otherNode(instance, target),
    loss: said.why === "yes-failover-accept-loss",
  };
}
