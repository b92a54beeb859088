// The wizard's two forms: the application, and its data and address.

import { h } from "../page/dom.js";
import { field, formErrors, select, textInput } from "../page/field.js";
import { t } from "../page/text.js";

/**
 * @import { FieldError } from "../page/field.js"
 * @import { Inventory, Plan } from "./plan.js"
 * @typedef {{ plan: Plan, inventory: Inventory[], profiles: string[], errors: FieldError[] }} FormState
 */

export const APPLICATION_FIELDS = ["home", "backup", "kind", "unit", "command", "name", "probe", "target", "expect"];
const DATA_FIELDS = ["database", "engine", "adopt", "port", "directories", "address"];

/** @type {Record<string, string>} */
const ENGINES = { postgresql: "PostgreSQL", mariadb: "MariaDB", mysql: "MySQL" };

/** @type {Record<string, string>} */
const PROBE_EXAMPLES = { http: "http://127.0.0.1/", tcp: "127.0.0.1:8000", command: "/opt/shop/bin/check" };

/** @returns {Plan} */
export const emptyPlan = () => ({
  ...Object.fromEntries([...APPLICATION_FIELDS, ...DATA_FIELDS].map((name) => [name, ""])), kind: "systemd", probe: "auto", database: "auto", engine: "postgresql",
});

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
  if (name === "probe") {
    plan.target = "";
  } else if (name === "home") {
    plan.backup = inventory.find(({ node }) => node !== value)?.node ?? "";
    plan.database = "auto";
  } else if (name === "database") {
    const server = servers(state).find(({ directory }) => directory === value);
    Object.assign(plan, { engine: server?.engine ?? plan.engine, adopt: server?.directory ?? "", port: String(server?.port ?? "") });
  }
  plan[name] = value;
}

/** @param {FormState} state */
function unitSelect({ plan: { home, unit }, inventory, profiles }) {
  const running = inventory.filter(({ node }) => node === home).flatMap(({ units }) => units).filter((one) => one.running).map(({ name }) => name);
  /** @type {(label: string, names: string[]) => unknown} */
  const group = (label, names) => names.length > 0 && h("optgroup", { label, "data-key": names.join() },
    names.map((name) => h("option", { value: name, selected: name === unit }, name)));
  return h("select", { required: true }, h("option", { value: "" }, t("protect.choose")),
    group(t("protect.profiles"), profiles), group(t("protect.units-running", { node: home }), running));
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
      labelled("name", textInput(plan.name, { required: plan.kind !== "systemd", maxlength: 100 }), "protect.name-hint")),
    section("protect.health",
      labelled("probe", select(options("probe", ["auto", "http", "tcp", "command", "none"]), plan.probe), plan.probe === "none" ? "protect.no-probe" : undefined),
      plan.probe in PROBE_EXAMPLES
        && labelled("target", textInput(plan.target, { required: true, placeholder: PROBE_EXAMPLES[plan.probe] }), `protect.target-${plan.probe}`, plan.probe),
      plan.probe === "http" && labelled("expect", textInput(plan.expect))),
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
      labelled("database", select([["auto", t("protect.probe-auto")], ["", t("protect.database-none")], ...found, ["other", t("protect.database-other")]], plan.database), "protect.database-hint"),
      !["", "auto"].includes(plan.database) && [
        labelled("engine", select(Object.entries(ENGINES), plan.engine), undefined, plan.database),
        labelled("adopt", textInput(plan.adopt, { required: true }), undefined, plan.database),
        labelled("port", textInput(plan.port, { inputmode: "numeric" }), undefined, plan.database),
      ]),
    section("protect.clients", labelled("address", textInput(plan.address, { placeholder: "10.77.0.100/24" }), "protect.address-hint")),
    formErrors(errors, DATA_FIELDS),
  ];
}
