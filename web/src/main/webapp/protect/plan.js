// Converts the wizard's answers to a group file, and the node's validation errors back to the wizard's fields.

import { COMMAND } from "../page/groupfields.js";

/**
 * @import { FieldError } from "../page/field.js"
 * @typedef {Record<string, string>} Plan the values of the wizard's fields
 * @typedef {{ name: string, kind: string, unit?: string, start?: string[], probe?: object }} ServiceEntry
 * @typedef {{ name: string, engine: string, adopt?: string, port?: string, protection?: string }} DatabaseEntry
 * @typedef {{ name: string, home: string, addresses?: string[], services?: ServiceEntry[], databases?: DatabaseEntry[],
 *   files?: { path: string }[] }} InstanceEntry
 * @typedef {{ group: string, nodes: string[], assignment?: string, instances: InstanceEntry[] }} GroupFile
 */

/** Ends the name of the empty instance that stands in for a removed one, as after `understudy db release`. */
const PLACEHOLDER = "-released";

/** @param {InstanceEntry} instance */
const isPlaceholder = (instance) => instance.name.endsWith(PLACEHOLDER) && Object.keys(instance).every((key) => ["name", "home"].includes(key));

/** @param {Plan} plan */
export const directoriesOf = (plan) => plan.directories.split("\n").map((line) => line.trim()).filter(Boolean);

/**
 * @param {Plan} plan
 * @returns {InstanceEntry}
 */
export function instanceOf(plan) {
  const { name, home, kind, probe, target } = plan;
  return {
    name, home,
    addresses: plan.address ? [plan.address] : [],
    services: [{
      name, kind,
      ...kind === "systemd" ? { unit: plan.unit } : { start: COMMAND.read(plan.command) },
      probe: probe === "none" ? undefined : { [probe]: probe === "command" ? COMMAND.read(target) : target },
    }],
    databases: plan.database ? [{ name: "db", engine: plan.engine, adopt: plan.adopt, port: plan.port || undefined }] : [],
    files: directoriesOf(plan).map((path) => ({ path })),
  };
}

/**
 * Returns the group with the assignment that fits the homes of its instances, which stay as they are.
 * @param {GroupFile} group
 * @param {InstanceEntry[]} instances
 * @returns {GroupFile}
 */
function regroup(group, instances) {
  const homes = new Set(instances.map(({ home }) => home));
  if (group.assignment === "none") {
    return { ...group, instances };
  }
  return homes.size > 1 ? { ...group, assignment: "balanced", instances }
    : { ...group, assignment: "active-standby", nodes: [...new Set([...homes, ...group.nodes])], instances };
}

/**
 * Returns the group with the instance as its last.
 * @param {GroupFile} group
 * @param {InstanceEntry} instance
 * @returns {GroupFile}
 */
export function withInstance(group, instance) {
  return regroup(group, [...group.instances.filter((one) => !isPlaceholder(one)), instance]);
}

/**
 * Returns the group without the instance. A group cannot be empty, so a placeholder follows its last one.
 * @param {GroupFile} group
 * @param {InstanceEntry} instance
 * @returns {{ group: GroupFile, placeholder?: string }}
 */
export function withoutInstance(group, { name, home }) {
  const instances = group.instances.filter((one) => one.name !== name);
  const placeholder = name.endsWith(PLACEHOLDER) ? name : name + PLACEHOLDER;
  return instances.length > 0 ? { group: regroup(group, instances) } : { group: regroup(group, [{ name: placeholder, home }]), placeholder };
}

/**
 * Assigns the errors about the new instance to their fields. Others keep their place in the group file.
 * @param {FieldError[]} errors
 * @param {Plan} plan
 * @param {GroupFile} group as it was sent
 * @returns {FieldError[]}
 */
export function atFields(errors, plan, group) {
  /** @type {[RegExp, string][]} */
  const fields = [
    [/^name/, "name"], [/^home/, "home"], [/^addresses/, "address"], [/^files/, "directories"],
    [/^databases.*\.port/, "port"], [/^databases.*\.adopt/, "adopt"], [/^databases/, "database"],
    [/^services.*\.probe/, "target"], [/^services/, plan.kind === "systemd" ? "unit" : "command"],
  ];
  return errors.flatMap((error) => {
    // The parser names an instance by its index, and the checks on the hosts by its name.
    const parsed = error.field.split(`instances[${group.instances.length - 1}].`)[1];
    const key = parsed ?? (error.field.startsWith(`${plan.name}.`) ? error.field.slice(plan.name.length + 1) : "");
    if (key.startsWith("services[0].name")) {
      return [];
    }
    const path = directoriesOf(plan)[Number(key.match(/^files\[(\d+)]/)?.[1])];
    // A host's finding contains its own next step; the added one is about group files.
    const fromHost = !parsed && /^(services|files|databases\[)/.test(key);
    return [{
      field: fields.find(([pattern]) => pattern.test(key))?.[1] ?? error.field,
      problem: path ? `${path} ${error.problem}` : error.problem,
      mend: fromHost ? undefined : error.mend,
    }];
  });
}
