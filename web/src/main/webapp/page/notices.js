// The page of notices: who outside the cluster is told what is the matter, whether that arrives, and who may read by SNMP.

import { isAsking } from "./dialog.js";
import { h } from "./dom.js";
import { $, form, send } from "./form.js";
import { redraw } from "./frame.js";
import { list } from "./list.js";
import { attempt, button, confirmAction, openListing, small } from "./listing.js";
import { may } from "./me.js";
import { ask } from "./node.js";
import { badge, fact } from "./parts.js";
import { tabs } from "./tabs.js";
import { both, message, millis, t } from "./text.js";

const ACCESS = ["version", "community", "user", "authentication", "password", "privacy", "privacy-password"];
const FIELDS = {
  snmp: ["address", "inform", ...ACCESS],
  mail: ["address", "security", "user", "password", "sender", "to"],
  webhook: ["format", "url", "token"],
  syslog: ["address", "tcp"],
};
// Words of settings are the same in every language, but for these.
const SAID = ["from", "format"];
const CHOICES = {
  from: ["info", "warning", "alarm"],
  format: ["auto", "generic", "dingtalk", "wecom", "feishu", "teams", "pagerduty"],
  version: ["v3", "v2c"],
  authentication: ["sha-256", "sha-512", "sha"],
  privacy: ["aes", "aes-256", "none"],
  security: ["starttls", "tls", "none"],
  language: ["en", "zh-CN", "zh-TW", "ko", "ja"],
};
const EXAMPLES = {
  snmp: "10.0.0.9:162", mail: "smtp.example.org:587", syslog: "10.0.0.9:514",
  url: "https://chat.example.org/hook", sender: "understudy@example.org", to: "admin@example.org",
};
const REQUIRED = ["name", "address", "url", "sender", "to"];
const HINTED = ["url", "token"];
const PAGERDUTY_URL = "https://events.pagerduty.com/v2/enqueue";
const FLAGS = ["events", "inform", "tcp"];
const SECRETS = ["community", "password", "privacy-password", "token"];

// `trials`: how the tests of each destination went, by its name.
const model = { view: null, trials: {} };

async function read() {
  model.view = await ask("notices");
}

const named = (name) => model.view.settings.destinations.find((one) => one.name === name);

function outcome(trial) {
  const { node, arrived, millis: took } = trial;
  return h("p", { class: arrived ? null : "problem" },
    arrived ? t("notices.arrived", { node, time: millis(took) }) : t("notices.missed", { node, why: message(trial) }));
}

function state(one) {
  const reached = model.view.destinations.find(({ name }) => name === one.name);
  return [
    reached?.failures > 0 && h("p", { class: "problem" }, t("notices.fails", { n: reached.failures, why: message(reached) ?? "" })),
    reached?.lost > 0 && h("p", { class: "because" }, t("notices.lost", { n: reached.lost })),
    h("p", { class: "label" }, reached?.reached ? t("notices.reached", { time: both(reached.reached) }) : t("notices.never")),
  ];
}

function destinations() {
  const change = may("notices.change");
  const failing = (one) => model.view.destinations.some(({ name, failures }) => name === one.name && failures > 0);
  return list({
    name: "destinations", title: "notices.destinations", rows: model.view.settings.destinations, empty: "notices.none", about: t("notices.why"),
    actions: change && ["mail", "webhook", "snmp", "syslog"].map((kind) =>
      h("button", { type: "button", "data-what": "add", "data-id": kind }, t("notices.add", { kind: t(`notices.kind-${kind}`) }))),
    columns: [
      ["notices.name", (one) => [one.name, " ", badge(failing(one) ? "alarm" : "quiet", t(`notices.kind-${one.kind}`))]],
      ["aaa.address", (one) => [h("code", { class: "print" }, one.address ?? one.url), one.format && ` · ${t(`notices.format-${one.format}`)}`,
        one.to && ` → ${one.to.join(", ")}`, small(t(`notices.from-${one.from}`) + (one.events ? ` · ${t("notices.events")}` : ""))]],
      ["dashboard.status", (one) => [state(one),
        h("div", { role: "status" }, model.trials[one.name]?.length === 0 ? t("page.loading") : model.trials[one.name]?.map(outcome))]],
    ],
    menu: ({ name }) => [may("notices.test") && button("notices.test", "test", name),
      change && [button("notices.change", "change", name), button("notices.remove", "remove", name)]],
  });
}

function manner() {
  const { language, "repeat-alarms": alarms, "repeat-warnings": warnings } = model.view.settings;
  return h("section", { class: "card", "data-key": "manner", "aria-label": t("notices.manner") },
    h("h2", {}, t("notices.manner")),
    h("p", {}, t("notices.manner-why")),
    h("dl", {}, fact("notices.language", language), fact("notices.repeat-alarms", alarms), fact("notices.repeat-warnings", warnings),
      fact("notices.teller", model.view.teller ?? "–")),
    may("notices.change") && h("p", { class: "actions" }, button("notices.change", "manner")));
}

function agent() {
  return h("section", { class: "card", "data-key": "agent", "aria-label": t("notices.agent") },
    h("h2", {}, t("notices.agent")),
    h("p", {}, t("notices.agent-why")),
    h("dl", {}, model.view.agents.map((one) => h("div", {}, h("dt", {}, one.node), h("dd", {},
      one.address ? h("code", {}, `udp:${one.address}`) : t("notices.agent-off"), one.problem && h("p", { class: "problem" }, message(one)),
      h("p", { class: "label" }, t("notices.engine"), " ", h("code", { class: "print" }, `0x${one.engine}`)))))),
    may("notices.change") && h("p", { class: "actions" }, button("notices.change", "agent"),
      model.view.settings.agent && button("notices.remove", "no-agent")));
}

function contents() {
  return tabs(["list", "notices.destinations", [destinations(), manner()]], ["agent", "notices.agent", agent()]);
}

function choice(key, value) {
  return h("select", { id: `notice-${key}` }, CHOICES[key].map((one) =>
    h("option", { value: one, selected: one === value }, SAID.includes(key) ? t(`notices.${key}-${one}`) : one)));
}

function field(key, value, example, known) {
  const id = `notice-${key}`;
  if (FLAGS.includes(key)) {
    return h("label", { class: "check" }, h("input", { type: "checkbox", id, checked: value === true }), " ", t(`notices.${key}`));
  }
  const secret = SECRETS.includes(key);
  const input = key in CHOICES ? choice(key, value) : h("input", {
    id, value: Array.isArray(value) ? value.join(", ") : value ?? "", placeholder: EXAMPLES[key] ?? example,
    autocomplete: secret ? "new-password" : "off", spellcheck: "false", type: secret ? "password" : "text", required: REQUIRED.includes(key),
  });
  return h("label", {}, h("span", {}, t(`notices.${key}`), secret && known ? ` ${t("notices.kept")}` : null), input,
    HINTED.includes(key) && h("small", {}, t(`notices.${key}-hint`)));
}

// Of SNMP a community or a user is asked for, never both.
function fitting() {
  const version = $("notice-version")?.value;
  for (const key of version ? ACCESS.slice(1) : []) {
    $(`notice-${key}`).closest("label").hidden = (key === "community") !== (version === "v2c");
  }
}

function written(key) {
  const input = $(`notice-${key}`);
  if (FLAGS.includes(key)) {
    return input.checked;
  }
  const text = SECRETS.includes(key) ? input.value : input.value.trim();
  const empty = text === "" || input.closest("label").hidden;
  return empty ? undefined : key === "to" ? text.split(/[\s,;]+/).filter(Boolean) : key === "port" ? Number(text) : text;
}

const entered = (keys) => Object.fromEntries(keys.map((key) => [key, written(key)]).filter(([, value]) => value !== undefined));

async function save(change) {
  model.view = await ask("notices", {
    method: "PUT", headers: { "Content-Type": "application/json", "If-Match": `"${model.view.version}"` },
    body: JSON.stringify({ settings: { ...model.view.settings, ...change } }),
  }, 15000);
  redraw();
}

// `known`: whether there is something already whose secrets can stay.
function fill(title, keys, now, make, example, known) {
  form(title, keys.map((key) => field(key, now[key], example, known)), t("notices.now"), () => save(make(entered(keys))), `notice-${keys[0]}`);
  fitting();
}

function edit(kind, before) {
  const machine = kind === "snmp" || kind === "syslog";
  const now = before ?? { kind, from: machine ? "info" : "warning", events: machine, inform: true };
  fill(t(`notices.kind-${kind}`), ["name", ...FIELDS[kind], "from", "events"], now, (fresh) => {
    const one = { kind, ...fresh };
    const all = model.view.settings.destinations;
    return { destinations: before && named(before.name) ? all.map((other) => other.name === before.name ? one : other) : [...all, one] };
  }, EXAMPLES[kind], Boolean(before));
}

function test(name) {
  model.trials[name] = [];
  redraw();
  attempt(async () => {
    model.trials[name] = await send("POST", `notices/destinations/${encodeURIComponent(name)}/test`).finally(() => delete model.trials[name]);
  });
}

function remove(name) {
  form(t("notices.remove-title", { name }), [h("p", {}, t("notices.remove-why"))], t("notices.remove"),
    () => save({ destinations: model.view.settings.destinations.filter((other) => other.name !== name) }));
}

document.addEventListener("change", (event) => event.target.id === "notice-version" && fitting());
document.addEventListener("change", (event) => {
  if (event.target.id === "notice-format" && event.target.value === "pagerduty") {
    $("notice-url").value ||= PAGERDUTY_URL;
  }
});
openListing({
  title: "notices.title", needs: "notices.read", read, contents,
  // An open form keeps the version that it shows.
  pollMillis: 5000, poll: async () => {
    const view = await ask("notices");
    model.view = isAsking() ? { ...view, version: model.view.version, settings: model.view.settings } : view;
  },
  clicks: {
    test, remove, add: (kind) => edit(kind), change: (name) => edit(named(name).kind, named(name)),
    manner: () => fill(t("notices.manner"), ["language", "repeat-alarms", "repeat-warnings"], model.view.settings, (fresh) => fresh),
    agent: () => fill(t("notices.agent"), ["port", ...ACCESS], model.view.settings.agent ?? { port: 161 }, (fresh) => ({ agent: fresh }), "",
      Boolean(model.view.settings.agent)),
    "no-agent": () => confirmAction(t("notices.agent"), "notices.remove-agent-why", "notices.remove", () => save({ agent: undefined })),
  },
});
