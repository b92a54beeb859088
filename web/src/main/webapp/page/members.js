// The page of the members: how each is, and what may be done to it, with what that costs first. `?name=` shows one.

import { letButtonsAct } from "./act.js";
import { copyText } from "./command.js";
import { standing } from "./contacts.js";
import { buttons, openDialog } from "./dialog.js";
import { h, morph } from "./dom.js";
import { eventList } from "./event.js";
import { complaints, openPage, pause, refused } from "./frame.js";
import { heartbeatNote, jobsCard, membership } from "./grid.js";
import { operation } from "./headline.js";
import { endInvitation, forgetInvitation, invitationCard, invite, isMissing, readInvitation } from "./invitation.js";
import { list } from "./list.js";
import { get, link, mark, small } from "./listing.js";
import { loading } from "./loading.js";
import { may } from "./me.js";
import { ask, isSignedIn } from "./node.js";
import { nodeStatus } from "./pair.js";
import { badge, fact, sign } from "./parts.js";
import { followLogs } from "./servicelog.js";
import { serviceLists } from "./services.js";
import { sortBy } from "./sortkey.js";
import { objectBar, tabs } from "./tabs.js";
import { duration, millis, t, word } from "./text.js";
import { parameter } from "./urlstate.js";

const CLOCK_MILLIS = 2000;
const $ = (id) => document.getElementById(id);
const opened = parameter("name");
const model = { view: null, events: [], log: null, operation: null, hosts: [], jobs: [], invitation: null, silent: null, problem: null, done: null };

function contact(member) {
  const tone = member.removed ? "quiet" : { SELF: "good", HEARD: "good", SILENT: "warn" }[member.contact] ?? "alarm";
  const said = word("contact", member.removed ? "REMOVED" : member.contact);
  const away = isMissing(member) && member.sinceMillis != null;
  return [badge(tone, away ? t("contact.since", { contact: said, time: duration(member.sinceMillis / 1000) }) : said),
    member.paths.map((path) => h("p", {}, badge({ UP: "good", LOST: "alarm" }[path.state] ?? "quiet",
      `${word("path", path.path)}: ${word("pathstate", path.state)}`), " ", h("small", {}, path.address, path.state === "UP" && path.meanResponseMillis != null && ` ${millis(path.meanResponseMillis)}`),
      path.state === "LOST" && small(word("pathadvice", path.path), "problem")))];
}

function clockOf(host) {
  if (host?.clockAheadMillis == null) {
    return "–";
  }
  const apart = Math.abs(host.clockAheadMillis);
  const said = apart < 100 ? t("members.exact")
    : t(host.clockAheadMillis > 0 ? "members.ahead" : "members.behind", { time: apart < 1000 ? millis(apart) : duration(apart / 1000) });
  return [apart > CLOCK_MILLIS ? badge("warn", said) : said, " ", h("small", {}, host.zone)];
}

function vote(member) {
  return member.removed ? t("members.no-vote") : member.voter ? t("members.votes")
    : member.seat ? [badge("warn", t("members.seat-empty")), !isMissing(member) && small(t("contact.NO_VOTE"))] : t("members.no-vote");
}

function button(key, what, member) {
  return h("button", { type: "button", class: "quiet", "data-what": what, "data-name": member.name }, t(key));
}

function deeds(member) {
  const here = !isMissing(member) && !member.removed;
  return [
    here && member.role !== "WITNESS" && may("node.stop") && button("members.stop", "stop", member),
    member.contact === "SELF" && member.seat && !member.voter && may("member.recover") && button("members.readmit", "readmit", member),
    isMissing(member) && may("member.change") && button("members.remove", "remove", member),
    member.removed && may("member.change") && button("members.admit", "admit", member),
  ].filter(Boolean);
}

const hostOf = (member) => model.hosts.find((one) => one.name === member.name);

const FACTS = [
  ["members.contact", contact],
  ["members.response", ({ meanResponseMillis: mean, jitterMillis }) => mean == null ? "–"
    : sortBy(mean, millis(mean), jitterMillis != null && h("small", {}, " ± ", millis(jitterMillis)))],
  ["members.clock", (member) => sortBy(hostOf(member)?.clockAheadMillis, clockOf(hostOf(member)))],
  ["members.vote", vote], ["members.hazelcast", membership], ["members.version", (member) => member.version ?? "–"],
];

function memberList(view) {
  return list({
    name: "members", title: "members.title", rows: view.members, menu: deeds,
    about: [h("p", { class: "facts" }, sign(view.redundant ? "good" : "warn"), standing(view)), heartbeatNote(view.members)],
    columns: [["members.name", ({ name, address, role }) => [link("members", { name }, name), " ", h("small", {}, address), small(word("memberrole", role))]], ...FACTS],
  });
}

function memberPage(view) {
  const member = view.members.find((one) => one.name === opened);
  const instances = view.groups.flatMap((group) => group.instances).filter((one) => [one.home, one.backup].includes(opened));
  return [
    objectBar("members.html", "members.title", member && deeds(member)), operation(model),
    !member ? h("p", { class: "note warn" }, t("list.gone", { name: opened })) : tabs(
      ["overview", "nav.overview", [
        h("section", { class: "card" }, h("dl", {}, fact("aaa.address", member.address), FACTS.map(([label, content]) => fact(label, content(member))),
          fact("about.system", hostOf(member)?.system ?? "–"), fact("about.java", hostOf(member)?.java ?? "–")), link("charts", {}, t("charts.title"))),
        list({ name: "instances", title: "nav.found-instances", titled: true, rows: instances, empty: "nav.no-instances", columns: [
          ["dashboard.instance", ({ name }) => link("instance", { name }, name)], ["dashboard.status", (one) => mark(...nodeStatus(view, one, opened))]] }),
      ]],
      instances.length > 0 && ["services", "services.and-data", serviceLists(model, instances, opened)],
      ["last", "events.title", h("section", { class: "card" }, eventList(model.events, opened, "node"))]),
  ];
}

function page() {
  const { view } = model;
  return h("main", { id: "all" },
    h("div", { class: "notes", role: "status" }, complaints(model),
      model.done && h("p", { class: "note good" }, model.done)),
    !view ? !model.silent && loading() : opened ? memberPage(view) : [
      memberList(view),
      (view.members.some(isMissing) || model.invitation?.leftMillis > 0) && invitationCard(view.members, model.invitation),
      jobsCard(model.jobs, view.members),
      ]);
}

function draw() {
  $("name").textContent = opened || t("members.title");
  document.title = `${opened || t("members.title")} – Understudy`;
  if (isSignedIn()) {
    morph($("all"), page());
  }
}

async function read(hosts) {
  try {
    [model.view, model.invitation, model.jobs] = await Promise.all([ask("cluster"), readInvitation(), ask("jobs")]);
    model.hosts = hosts || model.hosts.length === 0 ? await ask("members") : model.hosts;
    model.events = opened ? await get("events", { node: opened, limit: 20 }) : [];
    model.silent = null;
  } catch (failed) {
    model.silent = refused(failed);
  }
  draw();
}

async function watch() {
  for (let round = 1; ; round++) {
    await pause(document.hidden ? 20000 : 2000);
    if (isSignedIn()) {
      await read(round % 5 === 0);
    }
  }
}

function served(name) {
  return model.view.groups.flatMap((group) => group.instances).filter((instance) => instance.active === name);
}

async function act(done, deed) {
  try {
    await deed();
    model.done = done;
    model.problem = null;
    await read(false);
  } catch (failed) {
    model.done = null;
    model.problem = refused(failed);
    draw();
  }
}

const posted = (body) => ({ method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });

function stop(name) {
  const serves = served(name);
  const moves = serves.filter((instance) =>
    !instance.hold && instance.actions?.some((action) => action.kind === "SWITCHOVER" && action.offered));
  const movable = moves.length > 0;
  const names = serves.map((instance) => instance.name).join(", ");
  const stuck = serves.filter((instance) => !moves.includes(instance)).map((instance) => instance.name).join(", ");
  const offer = moves.some((instance) => instance.cold) ? t("members.hand-over-cold") : t("members.hand-over");
  openDialog([
    h("h2", {}, t("members.stop-title", { name })),
    h("p", {}, names ? t("members.stop-serves", { name, names }) : t("members.stop-idle", { name })),
    movable && h("label", { class: "check" }, h("input", { type: "checkbox", id: "hand-over", checked: true }), " ", offer),
    stuck && h("p", { class: "problem" }, t("members.nobody-else", { names: stuck })),
    h("p", {}, t("members.stop-after", { name })),
    buttons(t("members.stop-now"), movable && !stuck),
  ], () => {
    const handOver = $("hand-over")?.checked ?? false;
    act(t("members.stopping", { name }), () => ask(`members/${encodeURIComponent(name)}/stop`, posted({ handOver })));
  });
}

function remove(name) {
  const groups = model.view.groups.filter((group) => group.nodes.includes(name)).map((group) => group.name).join(", ");
  openDialog([
    h("h2", {}, t("members.remove-title", { name })),
    h("p", {}, t("members.remove-why")),
    groups && h("p", {}, t("members.remove-groups", { groups })),
    h("p", {}, t("members.remove-vote", { name })),
    h("label", { class: "check" }, h("input", { type: "checkbox", required: true }), " ", t("members.remove-sure", { name })),
    buttons(t("members.remove-now"), true),
  ], () => act(t("members.removed", { name }), () => ask(`members/${encodeURIComponent(name)}/remove`, posted({ force: true }), 25000)));
}

function admit(name) {
  openDialog([h("h2", {}, t("members.admit-title", { name })), h("p", {}, t("members.admit-why", { name })), buttons(t("members.admit-now"))],
    () => act(t("members.admitted", { name }), () => ask(`members/${encodeURIComponent(name)}/admit`, posted({}), 15000)));
}

function readmit(name) {
  const instances = model.view.groups.flatMap((group) => group.instances);
  openDialog([h("h2", {}, t("members.readmit-title", { name })), h("p", {}, t("members.readmit-why")), buttons(t("members.readmit-now"))],
    () => act(t("members.readmitted", { name }), async () => {
      for (const instance of instances) {
        try {
          await ask(`instances/${encodeURIComponent(instance.name)}/readmit`, posted({}), 15000);
        } catch (failed) {
          // Of several ledgers some may be whole.
          if (failed.problem?.code !== "ALREADY_THERE") {
            throw failed;
          }
        }
      }
    }));
}

document.addEventListener("click", (event) => {
  const { what, name, line } = event.target.closest("button[data-what]")?.dataset ?? {};
  ({
    stop: () => stop(name), remove: () => remove(name), admit: () => admit(name), readmit: () => readmit(name),
    invite: () => act(null, () => invite([])), "end-invitation": () => act(null, endInvitation),
    copy: () => copyText(line, document.querySelector(".invitation .command")),
  })[what]?.();
});

function left() {
  Object.assign(model, { view: null, invitation: null, problem: null, done: null });
  forgetInvitation();
}

openPage({ entered: () => read(true), left, draw });
watch();
letButtonsAct({ model, draw });
followLogs(model, draw);
