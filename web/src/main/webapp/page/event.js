// One line of the event log, in the reader's language.

import { h } from "./dom.js";
import { badge } from "./parts.js";
import { caller, clock, has, localTime, millis, t, translated, word } from "./text.js";

export function eventBadge(event) {
  return badge({ INFO: "quiet", WARNING: "warn", ALARM: "alarm" }[event.severity] ?? "quiet", t(`eventseverity.${event.severity}`));
}

export function eventText(event) {
  const key = `event.${event.code}`;
  if (!has(key)) {
    return event.message;
  }
  const values = { instance: event.instance ?? "–", node: event.node ?? "–", ...event.details };
  for (const [name, value] of Object.entries(values)) {
    values[name] = translated(event.messages?.[name], localTime(value));
    if (/^[A-Z][A-Z_]+$/.test(value) && has(`${name}.${value}`)) {
      values[name] = word(name, value);
    }
  }
  if (values.operation) {
    values.operation = word("action", values.operation).replace(/^\w+/, (verb) => has(`verb.${verb}`) ? t(`verb.${verb}`) : verb);
  }
  values.by &&= caller(values.by);
  // A sentence that ends with what was left empty ends before it.
  return t(key, values).replace(/\{[\w-]+\}/g, "–").replace(/[:：]\s*$/, "");
}

// The epoch, and the phases of a move, unfold below the sentence.
export function eventWithDetails(event) {
  const { epoch, ends = "" } = event.details ?? {};
  const phases = ends.split(" ").filter(Boolean).map((one) => one.split(":")[0]);
  return epoch === undefined ? eventText(event) : h("details", {}, h("summary", {}, eventText(event)),
    h("ol", { class: "phases" }, h("li", {}, t("instance.epoch"), " ", h("small", {}, epoch)), phases.map((phase) =>
      h("li", {}, word("movephase", phase.toUpperCase().replace("-", "_")), " ", h("small", {}, millis(Number(event.details[phase.replace("-", "")])))))));
}

// The last ones of an instance or a node, newest first, with the way to all others.
export function eventList(events, instance, filter = "instance") {
  return [
    events.length === 0 ? h("p", {}, t("events.none")) : h("ol", { class: "events" }, events.toReversed().map((event) =>
      h("li", { "data-key": event.number },
        h("time", { datetime: event.time, title: event.time }, clock(event.time)), eventBadge(event),
        h("span", { title: event.message }, eventText(event)), " ", h("small", {}, event.node)))),
    h("p", {}, h("a", { href: `events.html?${filter}=${encodeURIComponent(instance)}` }, t("events.all-of", { instance }))),
  ];
}
