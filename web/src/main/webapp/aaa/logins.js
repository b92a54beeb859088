// The authentication log, the open sessions, the day's statistics, and a test login.

import { h } from "../page/dom.js";
import { onSubmit } from "../page/field.js";
import { $, field, send } from "../page/form.js";
import { attempt, button, get, openListing, reload } from "../page/listing.js";
import { may } from "../page/me.js";
import { PagedRows, fromRoute } from "../page/pagedrows.js";
import { sign } from "../page/parts.js";
import { tabs } from "../page/tabs.js";
import { number, t } from "../page/text.js";
import { parameter, setParameters } from "../page/urlstate.js";
import { SESSION_ORDER, loginList, sessionList } from "./activity.js";
import { diagnose, diagnosisBanner } from "./diagnosis.js";
import { inShort } from "./reasons.js";

const logins = new PagedRows(async (request) => {
  const [page, why] = await Promise.all([fromRoute("aaa/logins")(request), request.text ? diagnose(request.text) : null]);
  model.newer = false;
  return { ...page, why };
}, { filters: ["refused"] });
const sessions = new PagedRows(fromRoute("aaa/sessions"), { text: "session", ...SESSION_ORDER });
const model = { figures: null, trial: null, newer: false };

// A link that searches the log searches the sessions too.
setParameters({ session: parameter("session") || parameter("find") });

async function read() {
  [model.figures] = await Promise.all([get("aaa/statistics"), logins.read(), sessions.read()]);
}

// New logins wait behind a button, and rows stay where they are while the user points at them.
async function poll() {
  const [newest] = (await get("aaa/logins", { ...logins.criteria(), limit: 1 })).logins;
  model.newer = newest?.id !== logins.rows[0]?.id;
  model.figures = await get("aaa/statistics");
  if (location.hash === "#sessions" && !document.querySelector("tbody:is(:hover, :focus-within), [data-select]:checked")) {
    await sessions.read();
  }
}

function refusals() {
  const { figures } = model;
  return h("section", { class: "card", "aria-label": t("aaa.day") },
    h("h2", {}, t("aaa.day")),
    h("p", { class: "facts" }, t("aaa.counts", { accepted: number(figures.accepted), refused: number(figures.refused) })),
    figures.readOnly && h("p", { class: "because" }, t("aaa.read-only")),
    figures.refusals.length > 0 && h("ul", { class: "rows" }, figures.refusals.map((one) =>
      h("li", {}, inShort(one.reason), " ", h("small", {}, t("aaa.of-users", { times: number(one.times), users: number(one.users) }))))));
}

function trial() {
  const outcome = model.trial;
  return h("section", { class: "card" }, h("h2", {}, t("aaa.trial")),
    h("p", { class: "label" }, t("aaa.trial-why")),
    h("form", { id: "trial", class: "form" },
      field("trial-user", "aaa.user", { required: true, maxlength: 60 }),
      field("trial-password", "aaa.password", { type: "password", maxlength: 128, autocomplete: "off" }),
      field("trial-station", "aaa.station", { maxlength: 40 }),
      h("p", { class: "actions" }, h("button", { type: "submit" }, t("aaa.try")))),
    h("div", { role: "status", id: "trial-outcome" }, outcome && h("p", {}, sign(outcome.accepted ? "good" : "warn"),
      t(outcome.accepted ? "aaa.would" : "aaa.would-not", { node: outcome.node, why: inShort(outcome.reason) }), " ",
      h("small", {}, [outcome.rule, ...outcome.told].filter(Boolean).join(" · ")))));
}

function contents() {
  const newer = button("list.newer", "newest", "", model.newer ? "" : "unseen");
  return tabs(
    ["log", "user.logins", [logins.page.why && diagnosisBanner(logins.page.why), loginList(logins, { search: "aaa.find", exact: true, actions: [newer] })]],
    ["sessions", "aaa.online", sessionList(sessions, { search: "aaa.find", empty: "aaa.nobody-online" })],
    ["day", "aaa.day", refusals()], may("aaa.users.change") && ["test", "aaa.trial", trial()]);
}

onSubmit("trial", () => attempt(async () => {
  model.trial = await send("POST", "aaa/trial", { user: $("trial-user").value, password: $("trial-password").value, station: $("trial-station").value });
}));

openListing({ title: "aaa.logins", needs: "aaa.read", read, contents, clicks: { newest: reload }, poll, pollMillis: 5000 });
