// The members of the cluster as the node hears them, in one line that unfolds.

import { h } from "./dom.js";
import { badge, cell, head, sign } from "./parts.js";
import { sortable } from "./sorting.js";
import { sortBy } from "./sortkey.js";
import { duration, message, millis, t, word } from "./text.js";

// Whether one more member may fail. Who is missing is seen beside it, and what to do about them is the headline's to say;
// what else keeps a member from voting is told by the node.
export function standing(view) {
  if (view.casting) {
    return t(view.redundant ? "cluster.together" : view.casting.role === "ALONE" ? "cluster.alone" : "cluster.waiting", { node: view.node });
  }
  const missing = view.members.some((one) => one.seat && !one.removed && !["SELF", "HEARD"].includes(one.contact));
  return view.redundant ? t("cluster.redundant") : !missing && message(view, "redundancyProblem") || t("cluster.not-redundant");
}

export function members(view) {
  const some = view.members.some((member) => member.voter);
  return h("details", { class: "card", "data-key": "members" },
    h("summary", {}, h("h2", {}, t("section.members")), " ", sign(view.redundant ? "good" : "warn"), standing(view)),
    sortable(h("table", {},
      head("members.name", "members.role", "members.contact", "members.response", "members.version"),
      h("tbody", {}, view.members.map((member) => {
        const severity = member.removed ? "quiet"
          : { SELF: "good", HEARD: "good", SILENT: "warn" }[member.contact] ?? "alarm";
        const here = severity === "good";
        const contact = word("contact", member.removed ? "REMOVED" : member.contact);
        return h("tr", { "data-key": member.name },
          cell("members.name", h("strong", {}, member.name), " ", h("small", {}, member.address)),
          cell("members.role", word("memberrole", member.role)),
          cell("members.contact", badge(severity, !here && !member.removed && member.sinceMillis != null
            ? t("contact.since", { contact, time: duration(member.sinceMillis / 1000) }) : contact),
            member.voter ? [" ", h("small", {}, t("members.voter"))] : null,
            (member.paths ?? []).filter((path) => path.state === "LOST").map((path) =>
              h("p", { class: "problem" }, word("pathadvice", path.path))),
            some && member.seat && !member.voter && here ? h("p", { class: "problem" }, t("contact.NO_VOTE")) : null),
          cell("members.response", member.meanResponseMillis == null ? "–" : sortBy(member.meanResponseMillis, millis(member.meanResponseMillis)),
            member.jitterMillis == null ? null : h("small", {}, " ± ", millis(member.jitterMillis)),
            (member.paths ?? []).filter((path) => path.path === "DIRECT").map((path) => h("p", {},
              badge({ UP: "good", LOST: "alarm" }[path.state] ?? "quiet",
                `${word("path", path.path)}: ${word("pathstate", path.state)}`), " ",
              path.state !== "UP" || path.meanResponseMillis == null ? null : millis(path.meanResponseMillis),
              path.state !== "UP" || path.jitterMillis == null ? null
                : h("small", {}, " ± ", millis(path.jitterMillis))))),
          cell("members.version", member.version ?? "–"));
      })))));
}
