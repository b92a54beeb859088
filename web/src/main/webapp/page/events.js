// The page of all events: the node searches and leafs through them, newest first. What comes meanwhile waits.

import { h, morph } from "./dom.js";
import { eventBadge, eventText } from "./event.js";
import { openPage, pause, refused } from "./frame.js";
import { linkTo } from "./headline.js";
import { loading } from "./loading.js";
import { moment } from "./moment.js";
import { ask, isSignedIn } from "./node.js";
import { cell, head } from "./parts.js";
import { both, number, t } from "./text.js";

const SHOWN = 50;
const MOST_NEWER = 100;
const FIELDS = ["text", "instance", "node", "severity", "since", "until"];
const $ = (id) => document.getElementById(id);

const model = {
  // Null until the first answer.
  rows: null, older: false, newer: 0, problem: null,
  // Before which number each page that was leafed through begins; the first one has none.
  pages: [null],
  // The newest number of the first page: what is above it has not been shown yet.
  top: 0,
  instances: [], nodes: [],
  // Fields that say no time; and by how much the node's clock is ahead of this one.
  wrong: [], ahead: 0,
};
let asked = 0;
let filling = new URLSearchParams(location.search);

function select(id, all, names) {
  // A name from a link may be of something that is gone: its events are still there.
  const named = filling?.get(id) ?? $(id)?.value;
  const known = named && !names.some(([value]) => value === named) ? [[named, named]] : [];
  return h("label", {}, h("span", {}, t(`events.${id}`)), h("select", { id },
    h("option", { value: "" }, t(all)), [...names, ...known].map(([value, text]) => h("option", { value }, text))));
}

function time(id) {
  const wrong = model.wrong.includes(id);
  return h("label", { class: wrong ? "warn" : null }, h("span", {}, t(`events.${id}`)),
    h("input", { id, autocomplete: "off", maxlength: 30, placeholder: "03:12", "aria-invalid": wrong && "true", "aria-describedby": `${id}-hint` }),
    h("small", { id: `${id}-hint` }, t(wrong ? "events.no-time" : "events.time-hint")));
}

function search() {
  const named = (names) => names.map((name) => [name, name]);
  return h("form", { id: "search", class: "card search", role: "search" },
    h("label", {}, h("span", {}, t("events.text")), h("input", { id: "text", type: "search", maxlength: 200, autocomplete: "off" })),
    h("details", { id: "narrow" }, h("summary", {}, t("events.narrow")), h("div", { class: "fields" },
      select("instance", "events.all-instances", named(model.instances)),
      select("node", "events.all-nodes", named(model.nodes)),
      select("severity", "events.all-severities", [["WARNING,ALARM", t("events.grave")], ["ALARM", t("events.gravest")]]),
      time("since"), time("until"))));
}

function row(event) {
  return h("tr", { "data-key": event.number, class: event.severity === "ALARM" ? "alarm" : null },
    cell("events.when", h("time", { datetime: event.time, title: event.time }, both(event.time, model.ahead))),
    cell("events.severity", eventBadge(event)),
    cell("events.what", eventText(event)),
    cell("events.instance", event.instance ? linkTo(event.instance, event.instance) : "–"),
    cell("events.node", event.node));
}

function list() {
  if (model.rows === null) {
    return !model.problem && loading();
  }
  if (model.rows.length === 0) {
    const searched = query().size > 0;
    return h("p", {}, t(searched ? "events.no-fit" : "events.none"), " ",
      searched && h("button", { type: "button", class: "quiet", "data-what": "clear" }, t("events.clear")));
  }
  return h("table", { class: "log" }, head("events.when", "events.severity", "events.what", "events.instance", "events.node"),
    h("tbody", {}, model.rows.map(row)));
}

function page() {
  const first = model.pages.length === 1;
  const newer = model.newer >= MOST_NEWER ? `${number(MOST_NEWER - 1)}+` : number(model.newer);
  return h("main", { id: "all" },
    search(),
    h("section", { class: `card${model.problem ? " past" : ""}`, "aria-label": t("events.title") },
      h("div", { class: "above", role: "status" },
        model.problem ? h("span", { class: "problem" }, model.problem) : h("span", { class: "label" }, t("events.order")),
        model.problem ? h("button", { type: "button", "data-what": "again" }, t("events.again"))
          : h("button", { type: "button", "data-what": "newest", class: model.newer ? null : "unseen" }, t("events.newer", { number: newer }))),
      list(),
      h("p", { class: "buttons" },
        h("button", { type: "button", class: "quiet", "data-what": "back", disabled: first }, t("events.back")),
        h("button", { type: "button", class: "quiet", "data-what": "older", disabled: !model.older }, t("events.older")))));
}

function draw() {
  $("name").textContent = t("events.title");
  document.title = `${t("events.title")} – Understudy`;
  if (!isSignedIn()) {
    return;
  }
  morph($("all"), page());
}

// What the fields say, as the node reads it. A time that is none yet is left out, and its field says so.
function query() {
  const wanted = new URLSearchParams();
  for (const id of FIELDS) {
    const written = $(id)?.value.trim() ?? "";
    const value = id === "since" || id === "until" ? moment(written, id === "until") : written;
    if (value) {
      wanted.set(id, value);
    }
  }
  return wanted;
}

function events(more) {
  const wanted = query();
  Object.entries(more).forEach(([name, value]) => value !== null && wanted.set(name, value));
  // Words are looked for in the sentences that this page shows, not in those of the browser's language.
  return ask(`events?${wanted}`, { headers: { "Accept-Language": document.documentElement.lang } }, 15000);
}

// The lines before stay until the answer is there, and only the latest question's answer counts.
async function read() {
  const mine = ++asked;
  try {
    const found = await events({ before: model.pages.at(-1), limit: SHOWN + 1 });
    if (mine !== asked) {
      return;
    }
    model.older = found.length > SHOWN;
    model.rows = found.slice(-SHOWN).reverse();
    model.problem = null;
    if (model.pages.length === 1) {
      model.top = model.rows[0]?.number ?? 0;
      model.newer = 0;
    }
  } catch (failed) {
    if (mine !== asked) {
      return;
    }
    model.problem = refused(failed);
  }
  draw();
}

function find() {
  model.wrong = ["since", "until"].filter((id) => moment($(id).value, id === "until") === null);
  const written = new URLSearchParams(FIELDS.map((id) => [id, $(id).value.trim()]).filter(([, value]) => value));
  history.replaceState(null, "", written.size ? `?${written}` : location.pathname);
  model.pages = [null];
  return read();
}

async function lookForNewer() {
  for (;;) {
    await pause(document.hidden ? 15000 : 3000);
    if (isSignedIn() && model.rows !== null && !model.problem) {
      const mine = asked;
      try {
        const fresh = await events({ after: model.top, limit: MOST_NEWER });
        if (mine === asked) {
          model.newer = fresh.length;
        }
      } catch (failed) {
        model.problem = mine === asked ? refused(failed) : model.problem;
      }
      draw();
    } else if (isSignedIn() && model.problem) {
      await read();
    }
  }
}

async function learnNames() {
  try {
    const view = await ask("cluster");
    model.instances = view.groups.flatMap((group) => group.instances.map((one) => one.name)).sort();
    model.nodes = view.members.map((one) => one.name).sort();
    model.ahead = new Date(view.time) - Date.now();
  } catch (failed) {
    // The list of events says what is the matter.
  }
}

async function entered() {
  await learnNames();
  draw();
  if (filling) {
    FIELDS.forEach((id) => { $(id).value = filling.get(id) ?? ""; });
    // A telephone shows what happened first.
    $("narrow").open = matchMedia("(min-width: 40rem)").matches || filling.size > 0;
    filling = null;
  }
  await find();
}

// Words are looked for while they are written; half a time is no time yet.
let typing;
$("all").addEventListener("input", (event) => {
  if (event.target.id === "text") {
    clearTimeout(typing);
    typing = setTimeout(find, 400);
  }
});
$("all").addEventListener("change", () => {
  clearTimeout(typing);
  find();
});
document.addEventListener("submit", (event) => {
  if (event.target.id === "search") {
    event.preventDefault();
    clearTimeout(typing);
    find();
  }
});
document.addEventListener("click", (event) => {
  const acts = {
    again: read,
    newest: find,
    older: () => { model.pages.push(model.rows.at(-1).number); return read(); },
    back: () => { model.pages.pop(); return read(); },
    clear: () => { FIELDS.forEach((id) => { $(id).value = ""; }); return find(); },
  };
  acts[event.target.closest("button[data-what]")?.dataset.what]?.();
});

openPage({ entered, left: () => { model.rows = null; model.pages = [null]; }, draw });
lookForNewer();
