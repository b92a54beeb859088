// A move as it happens: which part it is at, by what the nodes say, and what each part took the last time.

import { alike, outage } from "./cost.js";
import { h } from "./dom.js";
import { sign } from "./parts.js";
import { otherNode } from "./situation.js";
import { sortBy } from "./sortkey.js";
import { both, duration, millis, t, word } from "./text.js";

const PARTS = ["DETECT", "DECIDE", "FENCE", "PROMOTE", "ANNOUNCE", "START", "CONFIRMED", "FIRST_SUCCESS"];
const KINDS = ["SWITCHOVER", "FAILOVER", "FALLBACK"];
const LONGEST = 180000;
// What took a second can still be read after it.
const SHOWN_AFTER = 60000;
const span = (time) => time < 1000 ? millis(time) : duration(time / 1000);

// Returns the move under way as it is now, or null. `served` is the node that was last seen to serve; `moves` are those
// that are over, the newest first; `asked` is what a person asked for here.
export function follow(before, { asked, instance, moves, served, view }, now) {
  if (before?.over) {
    // After a move that failed, what asked for it may be told to run a little longer.
    const other = asked?.id === before.asked ? null : asked;
    const next = { from: served, to: otherNode(instance, served) };
    const outdated = moves[0]?.epoch > before.done.epoch || begins(next, { asked: other, instance, served, view });
    return now - before.over < SHOWN_AFTER && !outdated ? before : null;
  }
  if (!before) {
    const to = otherNode(instance, served);
    const move = { from: served, to, asked: asked?.id, began: now, since: now, epoch: moves[0]?.epoch ?? 0, took: {} };
    return served && begins(move, { asked, instance, served, view })
      ? { ...move, parts: parts(instance, moves, asked?.kind), at: at(instance, move) } : null;
  }
  const done = moves[0]?.epoch > before.epoch ? moves[0] : null;
  if (done) {
    return { ...before, over: now, done };
  }
  const given = instance.active === before.from && asked?.state !== "RUNNING";
  if (given || now - before.began > LONGEST) {
    return null;
  }
  const next = at(instance, before);
  return next === before.at ? before
    : { ...before, at: next, since: now, took: { ...before.took, [before.at]: now - before.since } };
}

function begins({ from, to }, { asked, instance, served, view }) {
  if (served !== from || from === to) {
    return false;
  }
  const silent = view.members.some((one) => one.name === from && ["SILENT", "GONE"].includes(one.contact));
  return asked?.state === "RUNNING" && KINDS.includes(asked.kind)
    || instance.active === null && !instance.parked && (silent || [instance.assigned, instance.holder].includes(to));
}

// The parts that the last such move had; before the first one, those that an instance like this has.
function parts(instance, moves, kind) {
  const last = alike(moves, kind !== undefined)[0];
  if (last) {
    return last.phases.filter((one) => one.millis !== null).sort((a, b) => a.endMillis - b.endMillis)
      .map((one) => ({ name: one.phase, last: one.millis }));
  }
  const there = { DETECT: !kind, PROMOTE: instance.databases?.length > 0, ANNOUNCE: instance.addresses?.length > 0, CONFIRMED: false };
  return PARTS.filter((name) => there[name] ?? true).map((name) => ({ name, last: null }));
}

function at(instance, { from, to }) {
  if (instance.active === to) {
    return "FIRST_SUCCESS";
  }
  if (instance.holder !== to) {
    return instance.active === from ? "DECIDE" : "FENCE";
  }
  if (instance.databases?.some((one) => one.node === to && one.role !== "PRIMARY")) {
    return "PROMOTE";
  }
  return instance.addresses?.length && !instance.addressStates?.some((one) => one.node === to) ? "ANNOUNCE" : "START";
}

export function steps(move) {
  const now = PARTS.indexOf(move.at);
  const shown = move.done ? move.done.phases.filter((one) => one.millis !== null).sort((a, b) => a.endMillis - b.endMillis)
    .map((one) => ({ name: one.phase })) : move.parts;
  const failed = move.done && !move.done.succeeded;
  return h("section", { class: "card", "data-key": "steps" },
    h("h2", {}, failed ? [sign("alarm"), t("moves.failed", { ...move, kind: word("movekind", move.done.kind) })]
      : t(move.done ? "moving.done" : "moving.title", move)),
    h("ol", { class: "steps" }, shown.map(({ name, last }) => {
      const place = PARTS.indexOf(name) - now;
      const took = move.done?.phases.find((one) => one.phase === name).millis ?? move.took[name];
      const state = move.done || place < 0 ? "good" : place === 0 ? "busy" : "later";
      return h("li", { class: state, "data-key": name }, state === "later" ? h("span", {}) : sign(state),
        h("span", {}, t(`moving.${name}`, move)),
        h("span", { class: "n" },
          state === "busy" ? `${duration((Date.now() - move.since) / 1000)} …` : took !== undefined && span(took),
          !move.done && last !== null && h("small", {}, " ", t("moving.last", { time: span(last) }))));
    })),
    h("p", {}, h("small", {}, move.done ? `${word("movekind", move.done.kind)}: ${span(move.done.totalMillis)}` : t("moving.close"))));
}

/** @type {import("./table.js").Column[]} */
export const MOVE_COLUMNS = [
  ["events.when", (move) => h("time", { datetime: move.time }, both(move.time))],
  ["events.what", (move) => h("details", {},
    h("summary", {}, t(move.succeeded ? "moves.what" : "moves.failed", { ...move, kind: word("movekind", move.kind) })),
    h("ol", { class: "phases" }, move.phases.filter((one) => one.millis !== null).map((one) =>
      h("li", {}, word("movephase", one.phase), " ", h("small", {}, millis(one.millis))))))],
  ["moves.why", (move) => move.kind === "SWITCHOVER" ? t("moves.requested") : word("reason", move.reason)],
  ["moves.outage", (move) => move.succeeded ? sortBy(outage(move), duration(outage(move) / 1000)) : "–"],
];
