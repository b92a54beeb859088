// Why somebody was refused, and who is on line. One search is for both: a user, a hardware address or a device.

import { h, morph } from "../page/dom.js";
import { $, field, form, query, send } from "../page/form.js";
import { loadState, openPage, pause, readUntilAnswered, refused } from "../page/frame.js";
import { may } from "../page/me.js";
import { ask, isSignedIn } from "../page/node.js";
import { cell, head, sign } from "../page/parts.js";
import { ServerOrder, sortable } from "../page/sorting.js";
import { both, bytes, clock, duration, minute, number, t } from "../page/text.js";
import { openExplanation } from "./explanation.js";
import { inShort, inWords } from "./reasons.js";
import { openUser } from "./userform.js";

const EVERY = 5000;
const STEPS = ["device", "secret", "user", "rules", "password"];

const model = {
  text: new URLSearchParams(location.search).get("find") ?? "",
  why: null, figures: null, sessions: null, ended: null, older: [], refusals: [], trial: null, silent: null, problem: null,
};
const order = new ServerOrder({ "aaa.user": "user", "aaa.since": "since", "aaa.address": "address", "aaa.traffic": "traffic" }, "-since", () => act(read));

async function read() {
  const text = model.text;
  const sort = order.parameter();
  const [sessions, why, figures, refusals] = await Promise.all([
    ask(query("aaa/sessions", { text, sort, limit: 20 }), {}, 20000),
    text ? ask(query("aaa/why", { text }), {}, 20000) : null,
    text ? null : ask("aaa/statistics", {}, 20000),
    text ? null : ask("aaa/logins?refused=true&limit=8", {}, 20000),
  ]);
  const older = sort === order.shown ? model.older : [];
  if (text === model.text && order.accept(sort)) {
    Object.assign(model, { sessions, older, why, figures, refusals: refusals?.logins ?? [] });
  }
}

function who(name) {
  return h("button", { type: "button", class: "who-is", "data-find": name }, name);
}

const place = (one) => (one.port ? t("aaa.port", { device: one.device, port: one.port }) : one.device);

// The button that would let them in, where somebody may press it.
function nextStep({ refusal, user, letIn }) {
  const code = refusal?.reason.code;
  if (letIn || !may("aaa.users.change")) {
    return null;
  }
  if (code === "OTHER_SECRET") {
    return h("a", { class: "button main", href: query("devices.html", { find: refusal.device }) }, t("aaa.next-secret"));
  }
  const focus = { ENDED: "ask-ends", BLOCKED: "ask-blocked", TIMES: "ask-times", NO_PLACE: "ask-places", WRONG_PASSWORD: "ask-password", NO_PASSWORD: "ask-password" }[code];
  if (user && focus) {
    return h("button", { type: "button", class: "main", "data-mend": focus }, t(`aaa.next-${code}`));
  }
  return code === "UNKNOWN_USER" && !user && h("button", { type: "button", class: "main", "data-mend": "new" }, t("aaa.next-UNKNOWN_USER"));
}

function headline(why) {
  const { refusal } = why;
  const tone = why.subject === "NOBODY" ? "quiet" : refusal && !why.letIn ? "warn" : "good";
  const says = why.subject === "NOBODY" ? t("aaa.none-found")
    : why.refused > 0 ? t("aaa.refused-times", { times: number(why.refused), last: both(refusal.at) }) : t("aaa.not-refused");
  const sentence = why.subject === "NOBODY" ? t(why.user ? "aaa.never-came" : "aaa.unknown", { name: why.name })
    : refusal === null ? t("aaa.all-in", { name: why.name }) : inWords(refusal);
  return h("section", { class: `banner ${tone}`, "aria-label": says },
    sign(tone),
    h("div", {}, h("p", { class: "severity" }, says), h("h2", {}, sentence),
      refusal && h("p", { class: "advice" }, t("aaa.from", { place: place(refusal), node: refusal.node ?? "–" }), " ", why.letIn && t("aaa.in-since")),
      why.subject === "NOBODY" && h("p", { class: "advice" }, t("aaa.none-advice"))),
    nextStep(why));
}

function steps({ refusal }) {
  const reached = refusal.reason.step;
  return h("section", { class: "card", "aria-label": t("aaa.checked") },
    h("h2", {}, t("aaa.checked"), " ", h("small", {}, clock(refusal.at))),
    h("ol", { class: "steps" }, STEPS.map((step, i) => {
      const at = i + 1;
      const tone = at < reached ? "good" : at === reached ? "warn" : "later";
      return h("li", { class: tone }, tone === "later" ? h("span", {}) : sign(tone),
        h("span", {}, t(`aaa.step-${step}`), at === reached && h("small", {}, inShort(refusal.reason))),
        h("span", { class: "n" }, at === reached ? refusal.rule : at > reached ? t("aaa.not-looked") : ""));
    })));
}

function answer(login) {
  return h("span", { class: "mark" }, sign(login.accepted ? "good" : "quiet"),
    h("span", {}, login.accepted ? t("aaa.yes") : t("aaa.no", { why: inShort(login.reason) })));
}

function tries(logins, titled, withUser) {
  return h("section", { class: "card", "aria-label": titled },
    h("h2", {}, titled),
    logins.length === 0 ? h("p", {}, t("aaa.nobody-refused")) : h("table", {},
      head(...["aaa.when", withUser && "aaa.user", "aaa.answer", "aaa.device", "aaa.node"].filter(Boolean)),
      h("tbody", {}, logins.map((one) => h("tr", { "data-key": `l${one.id}` },
        cell("aaa.when", clock(one.at)), withUser && cell("aaa.user", who(one.user)), cell("aaa.answer", h("div", {}, answer(one), h("div", {}, h("button", { type: "button", class: "who-is", "data-explain": one.id }, t("policy.explain"))))),
        cell("aaa.device", place(one)), cell("aaa.node", one.node ?? "–"))))));
}

function online() {
  const all = [...model.sessions.sessions, ...model.older];
  const change = may("aaa.users.change");
  return h("section", { class: "card", "aria-label": t("aaa.online") },
    h("h2", {}, t("aaa.online-count", { count: number(model.sessions.total) })),
    h("p", { role: "status" }, model.ended && t(`aaa.end-${model.ended.outcome}`, { user: model.ended.user, words: model.ended.words })),
    all.length === 0 ? h("p", {}, t(model.text ? "aaa.not-online" : "aaa.nobody-online")) : sortable(h("table", {},
      head("aaa.user", "aaa.since", "aaa.device", "aaa.address", "aaa.traffic", ...(change ? ["aaa.do"] : [])),
      h("tbody", {}, all.map((one) => h("tr", { "data-key": `s${one.id}` },
        cell("aaa.user", who(one.user ?? "–"), one.station && h("div", { class: "label mono" }, one.station)),
        cell("aaa.since", minute(one.since), " ", h("small", {}, duration((Date.now() - new Date(one.since)) / 1000)),
          one.silent && h("div", { class: "because" }, t("aaa.silent", { since: minute(one.heard) }))),
        cell("aaa.device", place(one)), cell("aaa.address", one.address ?? "–"),
        cell("aaa.traffic", t("aaa.bytes", { received: bytes(one.received), sent: bytes(one.sent) })),
        change && cell("aaa.do", h("button", { type: "button", class: "quiet", "data-end": one.id }, t("aaa.end"))))))), order),
    (model.older.length ? model.next : model.sessions.next) && h("p", { class: "actions" },
      h("button", { type: "button", class: "quiet", "data-what": "more" }, t("aaa.more"))));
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
  return h("details", { class: "card", "data-key": "trial" }, h("summary", {}, h("h2", {}, t("aaa.trial"))),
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

function search() {
  return h("form", { id: "search", class: "card find", role: "search", "aria-label": t("aaa.logins"), "data-key": "search" },
    h("label", {}, h("span", {}, t("aaa.find")), h("input", { type: "search", id: "find", value: model.text })),
    h("button", { type: "submit" }, t("aaa.search")),
    model.text && h("button", { type: "button", class: "quiet", "data-find": "" }, t("aaa.everybody")));
}

function contents() {
  if (!model.sessions) {
    return [];
  }
  const { why, figures } = model;
  return [
    why && headline(why),
    why?.refusal && h("div", { class: "two near", "data-key": "why" }, steps(why), tries(why.logins, t("aaa.tries"), why.subject !== "USER")),
    why && !why.refusal && why.logins.length > 0 && tries(why.logins, t("aaa.tries"), why.subject !== "USER"),
    online(),
    figures && h("div", { class: "two near", "data-key": "day" }, refusals(), tries(model.refusals, t("aaa.last-refused"), true)),
  ];
}

function draw() {
  $("name").textContent = t("aaa.logins");
  document.title = `${t("aaa.logins")} – Understudy`;
  morph($("all"), h("main", { id: "all", hidden: $("all").hidden },
    h("div", { class: "notes", role: "alert", "data-key": "notes" }, loadState(model)),
    may("aaa.read") && [search(), contents(), may("aaa.users.change") && trial()]));
}

async function act(work) {
  try {
    await work();
    model.problem = null;
  } catch (failed) {
    model.problem = refused(failed);
  }
  draw();
}

function find(text) {
  Object.assign(model, { text: text.trim(), older: [], why: null, sessions: null });
  history.replaceState(null, "", query(location.pathname, { find: model.text }));
  const box = $("find");
  if (box) {
    box.value = model.text;
  }
  readUntilAnswered({ model, read, draw });
}

async function more() {
  const { text } = model;
  const after = model.older.length ? model.next : model.sessions.next;
  const sort = order.parameter(after);
  const page = await ask(query("aaa/sessions", { text, sort, after, limit: 50 }), {}, 20000);
  if (text === model.text && order.accept(sort, after)) {
    Object.assign(model, { older: [...model.older, ...page.sessions], next: page.next });
  }
}

function mend(focus) {
  const { refusal, user } = model.why;
  const done = () => act(read);
  openUser(focus === "new" ? { name: refusal.user, focus: "ask-password", done } : { user, focus, done });
}

function endSession({ id, user, device }) {
  form(t("aaa.end-title", { user }), [h("p", {}, t("aaa.end-why", { device }))], t("aaa.end-now"), async () => {
    model.ended = { user, ...await send("DELETE", `aaa/sessions/${id}`) };
    await act(read);
  });
}

document.addEventListener("click", (event) => {
  const { find: wanted, what, mend: focus, end, explain } = event.target.closest("button")?.dataset ?? {};
  if (wanted !== undefined) {
    find(wanted);
  } else if (what === "more") {
    act(more);
  } else if (explain) {
    act(() => openExplanation(Number(explain)));
  } else if (focus) {
    mend(focus);
  } else if (end) {
    endSession([...model.sessions.sessions, ...model.older].find((one) => String(one.id) === end));
  }
});

document.addEventListener("submit", (event) => {
  if (event.target.id === "search") {
    event.preventDefault();
    find($("find").value);
  } else if (event.target.id === "trial") {
    event.preventDefault();
    act(async () => {
      model.trial = await send("POST", "aaa/trial", { user: $("trial-user").value, password: $("trial-password").value, station: $("trial-station").value });
    });
  }
});

// The page stays as it is for a reader who has turned pages or looks at one person.
async function keepFresh() {
  for (;;) {
    await pause(EVERY);
    if (isSignedIn() && may("aaa.read") && !document.hidden && !model.older.length && !model.text && !document.querySelector("dialog[open]")) {
      await readUntilAnswered({ model, read, draw });
    }
  }
}

openPage({ entered: () => readUntilAnswered({ model, read, draw }), left: () => {}, draw });
keepFresh();
