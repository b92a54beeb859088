// The group file as a form. The text is what counts: the form shows the tree that the node has read from it, changes
// single keys there, and writes the whole tree back. So keys without a field stay as they are.

import { h } from "./dom.js";
import { FIELDS, FRESH } from "./groupfields.js";
import { Refusal, ask } from "./node.js";
import { has, t } from "./text.js";
import { asYaml, isMap } from "./yaml.js";

const model = {
  // The text that the tree stands for, and the last one that could not be read, with why.
  text: null, tree: null, keys: null, unread: null,
  chosen: { group: 0, instance: 0 },
};
// The group file changes as each field and button of the form says, by its id.
let deeds = new Map();
let asked = 0;

// Has the node read a text that was not written by the form.
export async function readIntoForm(text) {
  const mine = ++asked;
  if (text === model.text || (text === model.unread?.text && model.unread.why === "configuration.no-yaml")) {
    return;
  }
  let read;
  try {
    const headers = { "Content-Type": "application/yaml;charset=UTF-8" };
    read = { ...await ask("configuration/form", { method: "POST", headers, body: text }, 20000), text, unread: null };
  } catch (failed) {
    read = { unread: { text, why: failed instanceof Refusal && failed.problem.problems ? "configuration.no-yaml" : "who.silent" } };
  }
  if (mine === asked) {
    Object.assign(model, read);
  }
}

const pathOf = (problem) => problem.field.split(/[\s(（]/)[0];
const within = (path, above) => path === above || path.startsWith(`${above}.`) || path.startsWith(`${above}[`);
const below = (path, key) => path ? `${path}.${key}` : key;
const listOf = (value) => Array.isArray(value) ? value : [];

function wordFor(key, word) {
  const known = [`pairing.${key}-${word}`, `configuration.word-${word}`].find(has);
  return known && key !== "home" ? t(known) : word;
}

// A key that is emptied keeps its place, for what is typed next.
function put(entry, { key, under, as }, line) {
  const value = line.trim() === "" ? undefined : as.read(line);
  if (under) {
    const map = { ...entry[under], [key]: value };
    entry[under] = Object.values(map).some((one) => one !== undefined) ? map : undefined;
  } else {
    entry[key] = value;
  }
}

function field(section, entry, path, one, { group, problems }) {
  const { key, under, as } = one;
  const value = under ? entry[under]?.[key] : entry[key];
  if (value === undefined && one.when && !one.when(entry)) {
    return null;
  }
  const id = below(under ? below(path, under) : path, key);
  const fits = (value === undefined || as.fits(value)) && (!under || entry[under] === undefined || isMap(entry[under]));
  const line = value === undefined || !fits ? "" : as.show(value);
  const known = model.keys[section][key] ?? { words: [], usual: "" };
  const usual = one.unusual?.(entry) ? "" : known.usual;
  const unset = t("configuration.unset") + (usual && ` (${wordFor(key, usual)})`);
  const words = one.words?.(group) ?? known.words;
  const wrong = problems.filter((problem) => within(pathOf(problem), id) || (under && pathOf(problem) === below(path, under)));
  const said = wrong.length > 0 ? wrong.map(({ problem, mend }) => `${problem} — ${mend}`).join(" ")
    : !fits ? t("configuration.text-only") : one.hint && t(one.hint);
  const common = { id, "data-shown": line, disabled: !fits, "aria-invalid": wrong.length > 0 && "true", "aria-describedby": said && `${id}-said` };
  deeds.set(id, (typed) => put(entry, one, typed));
  return h("div", { class: one.wide && "wide", "data-key": id },
    h("label", {}, h("span", {}, t(one.label ?? `configuration.key-${key}`)),
      words.length === 0
        ? h("input", { ...common, autocomplete: "off", autocapitalize: "none", spellcheck: "false", placeholder: one.example ?? usual })
        : h("select", common, [...new Set(["", ...words, line])].map((word) =>
          h("option", { value: word }, word ? wordFor(key, word) : unset)))),
    said && h("small", { id: `${id}-said`, class: wrong.length > 0 && "problem" }, said));
}

function fields(section, entry, path, around) {
  return isMap(entry) ? h("div", { class: "form" }, FIELDS[section].map((one) => field(section, entry, path, one, around)))
    : h("p", { class: "label" }, t("configuration.text-only"));
}

// The deed returns the id of what has the focus afterwards.
function button(id, text, deed) {
  deeds.set(id, deed);
  return h("button", { type: "button", class: "quiet", id, "data-key": id }, text);
}

function adding(section, parent, key, path) {
  return (parent[key] === undefined || Array.isArray(parent[key])) && button(`${below(path, key)}-add`, t(`configuration.add-${section}`), () => {
    parent[key] = [...listOf(parent[key]), { ...FRESH[section] }];
    model.chosen[section] = parent[key].length - 1;
    return `${below(path, key)}[${parent[key].length - 1}].name`;
  });
}

function removing(section, parent, key, path, index) {
  return button(`${below(path, key)}[${index}]-remove`, t(`configuration.remove-${section}`), () => {
    parent[key].splice(index, 1);
    return `${below(path, key)}-add`;
  });
}

const nameOf = (entry, key = "name") => typeof entry?.[key] === "string" ? entry[key] : t("configuration.nameless");

function entries(section, instance, key, path, around) {
  return listOf(instance[key]).map((entry, i) => h("fieldset", { "data-key": `${path}.${key}[${i}]` },
    h("legend", {}, t(`configuration.one-${section}`, { name: nameOf(entry) })),
    fields(section, entry, `${path}.${key}[${i}]`, around),
    h("p", { class: "actions" }, removing(section, instance, key, path, i))));
}

// One group and one instance are shown at a time: there may be hundreds. Those with something to mend are marked.
function choice(section, names, path, problems) {
  model.chosen[section] = Math.max(0, Math.min(model.chosen[section], names.length - 1));
  return names.length > 1 && h("div", { class: "form", "data-key": `choose-${section}` }, h("label", { class: "wide" },
    h("span", {}, t(`configuration.choose-${section}`)),
    h("select", { id: `choose-${section}`, "data-choose": section, "data-shown": model.chosen[section] }, names.map((name, i) =>
      h("option", { value: i }, problems.some((problem) => within(pathOf(problem), `${path}[${i}]`)) ? `! ${name}` : name)))));
}

function instances(group, above, around) {
  const all = listOf(group.instances);
  const chooser = choice("instance", all.map((one) => nameOf(one)), below(above, "instances"), around.problems);
  const index = model.chosen.instance;
  const path = `${below(above, "instances")}[${index}]`;
  const instance = all[index];
  return [
    chooser,
    isMap(instance) && h("fieldset", { "data-key": path },
      h("legend", {}, t("configuration.one-instance", { name: nameOf(instance) })),
      fields("instance", instance, path, around),
      entries("service", instance, "services", path, around),
      entries("database", instance, "databases", path, around),
      h("p", { class: "actions", "data-key": "actions" }, adding("service", instance, "services", path),
        adding("database", instance, "databases", path), removing("instance", group, "instances", above, index))),
    h("p", { class: "actions", "data-key": "actions" }, adding("instance", group, "instances", above)),
  ];
}

function groups(problems) {
  const several = Array.isArray(model.tree);
  const all = several ? model.tree : [model.tree];
  const chooser = choice("group", all.map((one) => nameOf(one, "group")), "", problems);
  const group = all[model.chosen.group];
  const path = several ? `[${model.chosen.group}]` : "";
  return [chooser, !isMap(group) ? h("p", {}, t("configuration.no-group"))
    : [fields("group", group, path, { group, problems }), instances(group, path, { group, problems })]];
}

// The form is locked while it does not stand for `text`: a change in it would take back what was typed there.
export function formOf(text, problems, editable) {
  deeds = new Map();
  return h("section", { class: "card", id: "form", "aria-label": t("configuration.form") },
    h("h2", {}, t("configuration.form")),
    model.unread?.text === text ? h("p", { class: "problem" }, t(model.unread.why)) : h("p", { class: "label" }, t("configuration.form-keeps")),
    h("fieldset", { class: "whole", "data-key": "whole", disabled: !editable || text !== model.text }, model.keys && groups(problems)));
}

// Drawing leaves the values of fields alone. What somebody is typing stays as it is typed.
export function fillForm() {
  for (const one of document.querySelectorAll("#form [data-shown]")) {
    if (one.value !== one.dataset.shown && (one !== document.activeElement || one.tagName === "SELECT")) {
      one.value = one.dataset.shown;
    }
  }
}

// `changed` hears the text after each change in the form; `draw` shows the page anew.
export function whenFormChanges(changed, draw) {
  const act = (target) => {
    if (target.dataset.choose) {
      model.chosen[target.dataset.choose] = Number(target.value);
      draw();
    } else if (deeds.has(target.id)) {
      const focus = deeds.get(target.id)(target.value);
      asked++;
      model.text = asYaml(model.tree);
      changed(model.text);
      document.getElementById(focus ?? "")?.focus();
    }
  };
  for (const [happened, tag] of [["input", "input"], ["change", "select"], ["click", "button"]]) {
    document.addEventListener(happened, ({ target }) => target.matches(`#form ${tag}`) && act(target));
  }
}
