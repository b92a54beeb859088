// The wizard's two forms: the application, and its data and address.

import { h } from "../page/dom.js";
import { field, formErrors, select, textInput } from "../page/field.js";
import { t } from "../page/text.js";
import { isRunning } from "./checks.js";

/**
 * @import { FieldError } from "../page/field.js"
 * @import { Inventory } from "./checks.js"
 * @import { Plan } from "./plan.js"
 * @typedef {{ plan: Plan, inventory: Inventory[], errors: FieldError[] }} FormState
 */

export const APPLICATION_FIELDS = ["home", "backup", "kind", "unit", "command", "name", "probe", "target"];
const DATA_FIELDS = ["database", "engine", "adopt", "port", "directories", "address"];

/** @type {Record<string, string>} */
export const ENGINES = { postgresql: "PostgreSQL", mariadb: "MariaDB", mysql: "MySQL" };

/** @type {Record<string, string>} */
const PROBE_EXAMPLES = { http: "http://127.0.0.1/", tcp: "127.0.0.1:8000", command: "/opt/shop/bin/check" };

/** @returns {Plan} */
export const emptyPlan = () => ({
  ...Object.fromEntries([...APPLICATION_FIELDS, ...DATA_FIELDS].map((name) => [name, ""])), kind: "systemd", probe: "http", engine: "postgresql",
});

/** @param {string} unit */
const nameOf = (unit) => unit.replace(/\.service$/, "").replace(/[^\w-]+/g, "-");

/** @param {FormState} state */
const servers = ({ inventory, plan }) => inventory.find(({ node }) => node === plan.home)?.databases ?? [];

/**
 * Stores a field's value, and fills in what follows from it.
 * @param {FormState} state
 * @param {string} name
 * @param {string} value
 */
export function edit(state, name, value) {
  const { plan, inventory } = state;
  if (plan[name] === value) {
    return;
  }
  if (name === "unit" && ["", nameOf(plan.unit)].includes(plan.name)) {
    plan.name = nameOf(value);
  } else if (name === "probe") {
    plan.target = "";
  } else if (name === "home") {
    plan.backup = inventory.find(({ node }) => node !== value)?.node ?? "";
    plan.database = "";
  } else if (name === "database") {
    const server = servers(state).find(({ directory }) => directory === value);
    Object.assign(plan, { engine: server?.engine ?? plan.engine, adopt: server?.directory ?? "", port: String(server?.port ?? "") });
  }
  plan[name] = value;
}

/** @param {FormState} state */
function unitSelect({ plan: { home, backup, unit }, inventory }) {
  const hosts = inventory.filter(({ node }) => node === home || node === backup);
  const names = [...new Set(hosts.flatMap(({ units }) => units.map(({ name }) => name)))].sort();
  /** @type {(label: string, running: boolean) => unknown} */
  const group = (label, running) => {
    const members = names.filter((name) => isRunning(inventory, home, name) === running);
    return members.length > 0 && h("optgroup", { label, "data-key": members.join() },
      members.map((name) => h("option", { value: name, selected: name === unit }, name)));
  };
  return h("select", { required: true }, h("option", { value: "" }, t("protect.choose")),
    group(t("protect.units-running", { node: home }), true), group(t("protect.units-other"), false));
}

/**
 * Returns a function that labels a control. A control is replaced when the value that it depends on changes.
 * @param {FormState} state
 * @returns {(name: string, control: Element, hint?: string, dependsOn?: string) => unknown}
 */
const fieldsOf = ({ plan, errors }) => (name, control, hint, dependsOn = "") =>
  field({ name, label: t(`protect.${name}`), hint: hint && t(hint, plan), errors, key: `${name} ${dependsOn}` }, control);

/** @type {(title: string, ...fields: unknown[]) => unknown} */
const section = (title, ...fields) => [h("h2", {}, t(title)), h("div", { class: "fields" }, fields)];

/** @type {(name: string, values: string[]) => string[][]} */
const options = (name, values) => values.map((value) => [value, t(`protect.${name}-${value}`)]);

/** @param {FormState} state */
export function applicationFields(state) {
  const { plan, inventory, errors } = state;
  const labelled = fieldsOf(state);
  const nodes = inventory.map(({ node }) => [node, node]);
  return [
    section("protect.step-application",
      labelled("home", select(nodes, plan.home), "protect.home-hint"),
      nodes.length > 2 && labelled("backup", select(nodes.filter(([node]) => node !== plan.home), plan.backup), undefined, plan.home),
      labelled("kind", select(options("kind", ["systemd", "process"]), plan.kind)),
      plan.kind === "systemd" ? labelled("unit", unitSelect(state), "protect.unit-hint", plan.home)
        : labelled("command", textInput(plan.command, { required: true, placeholder: "/opt/shop/bin/server --port 8000" }), "protect.command-hint"),
      labelled("name", textInput(plan.name, { required: true, maxlength: 100 }), "protect.name-hint", plan.unit)),
    section("protect.health",
      labelled("probe", select(options("probe", ["http", "tcp", "command", "none"]), plan.probe), plan.probe === "none" ? "protect.no-probe" : undefined),
      plan.probe !== "none"
        && labelled("target", textInput(plan.target, { required: true, placeholder: PROBE_EXAMPLES[plan.probe] }), `protect.target-${plan.probe}`, plan.probe)),
    inventory.filter(({ complete }) => !complete).map(({ node }) => h("p", { class: "because" }, t("protect.not-listed", { node }))),
    formErrors(errors, APPLICATION_FIELDS),
  ];
}

/** @param {FormState} state */
export function dataFields(state) {
  const { plan, errors } = state;
  const labelled = fieldsOf(state);
  const found = servers(state).map(({ engine, directory }) => [directory, `${ENGINES[engine]}: ${directory}`]);
  return [
    section("protect.data",
      labelled("directories", h("textarea", { rows: 3, spellcheck: "false", autocapitalize: "none", placeholder: "/var/www" }, plan.directories), "protect.directories-hint"),
      labelled("database", select([["", t("protect.database-none")], ...found, ["other", t("protect.database-other")]], plan.database), "protect.database-hint"),
      plan.database !== "" && [
        labelled("engine", select(Object.entries(ENGINES), plan.engine), undefined, plan.database),
        labelled("adopt", textInput(plan.adopt, { required: true }), undefined, plan.database),
        labelled("port", textInput(plan.port, { inputmode: "numeric" }), undefined, plan.database),
      ]),
    section("protect.clients", labelled("address", textInput(plan.address, { placeholder: "10.77.0.100/24" }), "protect.address-hint")),
    formErrors(errors, DATA_FIELDS),
  ];
}
