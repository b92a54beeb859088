// The page of notices: who outside the cluster is told what is the matter, whether that arrives, and who may read by SNMP.

import { h } from "./dom.js";
import { $, form } from "./form.js";
import { complaints, openPage, readUntilAnswered, refused } from "./frame.js";
import { loading } from "./loading.js";
import { may } from "./me.js";
import { ask } from "./node.js";
import { badge, fact } from "./parts.js";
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
const HINTED = ["url", "token"];
const PAGERDUTY_URL = "https://events.pagerduty.com/v2/enqueue";
const FLAGS = ["events", "inform", "tcp"];
const SECRETS = ["community", "password", "privacy-password", "token"];

// `trials`: how the tests of each destination went, by its name.
const model = { view: null, trials: {}, silent: null, problem: null };

async function read() {
  model.view = await ask("notices");
}

const named = (name) => model.view.settings.destinations.find((one) => one.name === name);

function button(key, what, name = "", kind = "quiet") {
  return h("button", { type: "button", class: kind, "data-what": what, "data-name": name }, t(key));
}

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

function destination(one) {
  const failing = model.view.destinations.some(({ name, failures }) => name === one.name && failures > 0);
  return h("section", { class: "card", "data-key": one.name, "aria-label": one.name },
    h("h2", {}, one.name, " ", badge(failing ? "alarm" : "quiet", t(`notices.kind-${one.kind}`))),
    h("p", {}, h("code", { class: "print" }, one.address ?? one.url), one.format ? ` · ${t(`notices.format-${one.format}`)}` : null, one.to ? ` → ${one.to.join(", ")}` : null),
    h("p", { class: "label" }, t(`notices.from-${one.from}`), one.events ? ` · ${t("notices.events")}` : null),
    state(one),
    h("p", { class: "actions" }, may("notices.test") && button("notices.test", "test", one.name, "main"),
      may("notices.change") && [button("notices.change", "change", one.name), button("notices.remove", "remove", one.name)]),
    h("div", { role: "status" }, (model.trials[one.name] ?? []).map(outcome)));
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
  if (!model.view) {
    return !model.silent && loading();
  }
  const all = model.view.settings.destinations;
  return [h("p", {}, t(all.length ? "notices.why" : "notices.none")), all.map(destination),
    may("notices.change") && h("p", { class: "actions" }, Object.keys(FIELDS).map((kind) =>
      h("button", { type: "button", "data-what": "add", "data-name": kind }, t("notices.add", { kind: t(`notices.kind-${kind}`) })))),
    manner(), agent()];
}

function draw() {
  $("name").textContent = t("notices.title");
  document.title = `${t("notices.title")} – Understudy`;
  $("all").replaceChildren(h("div", { class: "notes", role: "alert" }, complaints(model)), ...[contents()].flat(Infinity).filter(Boolean));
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
    autocomplete: secret ? "new-password" : "off", spellcheck: "false", type: secret ? "password" : "text",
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
  try {
    model.view = await ask("notices", {
      method: "PUT", headers: { "Content-Type": "application/json", "If-Match": `"${model.view.version}"` },
      body: JSON.stringify({ settings: { ...model.view.settings, ...change } }),
    }, 15000);
  } catch (failed) {
    // Each mistake names its field, by the last word of the field's key.
    const mistakes = failed.problem?.problems;
    if (mistakes) {
      failed.problem.detail = mistakes.map(({ field: key, problem, mend }) => `${key.split(".").pop()} ${problem}: ${mend}`).join("; ");
      failed.problem.next = "";
    }
    throw failed;
  }
  draw();
}

// `known`: whether there is something already whose secrets can stay.
function fill(title, keys, now, make, example, known) {
  form(title, keys.map((key) => field(key, now[key], example, known)), t("notices.now"), () => save(make(entered(keys))), `notice-${keys[0]}`);
  fitting();
}

function edit(kind, before) {
  const machine = kind === "snmp" || kind === "syslog";
  const now = before ?? { kind, from: machine ? "info" : "warning", events: machine, inform: true };
  const all = model.view.settings.destinations;
  fill(t(`notices.kind-${kind}`), ["name", ...FIELDS[kind], "from", "events"], now, (fresh) => {
    const one = { kind, ...fresh };
    return { destinations: before ? all.map((other) => other === before ? one : other) : [...all, one] };
  }, EXAMPLES[kind], Boolean(before));
}

async function attempt(act) {
  try {
    await act();
    model.problem = null;
  } catch (failed) {
    model.problem = refused(failed);
  }
  draw();
}

async function test(name) {
  model.trials[name] = [];
  for (const one of document.querySelectorAll("button[data-what=test]")) {
    one.disabled = true;
  }
  await attempt(async () => {
    model.trials[name] = await ask(`notices/destinations/${encodeURIComponent(name)}/test`, { method: "POST" }, 20000);
  });
}

function remove(name) {
  const one = named(name);
  form(t("notices.remove-title", { name }), [h("p", {}, t("notices.remove-why"))], t("notices.remove"),
    () => save({ destinations: model.view.settings.destinations.filter((other) => other !== one) }));
}

document.addEventListener("change", (event) => event.target.id === "notice-version" && fitting());
document.addEventListener("change", (event) => {
  if (event.target.id === "notice-format" && event.target.value === "pagerduty") {
    $("notice-url").value ||= PAGERDUTY_URL;
  }
});
document.addEventListener("click", (event) => {
  const { what, name } = event.target.closest("button[data-what]")?.dataset ?? {};
  const settings = model.view?.settings;
  ({
    test: () => test(name), add: () => edit(name), remove: () => remove(name),
    change: () => edit(named(name).kind, named(name)),
    manner: () => fill(t("notices.manner"), ["language", "repeat-alarms", "repeat-warnings"], settings, (fresh) => fresh),
    agent: () => fill(t("notices.agent"), ["port", ...ACCESS], settings.agent ?? { port: 161 }, (fresh) => ({ agent: fresh }), "", Boolean(settings.agent)),
    "no-agent": () => attempt(() => save({ agent: undefined })),
  })[what]?.();
});

openPage({ entered: () => readUntilAnswered({ model, read, draw }), left: () => { model.view = null; }, draw });
