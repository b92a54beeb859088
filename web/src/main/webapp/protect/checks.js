// Checks a plan on both nodes without changing anything.

import { errorsOf } from "../page/field.js";
import { may } from "../page/me.js";
import { request } from "../page/request.js";
import { sent } from "../page/change.js";
import { t } from "../page/text.js";
import { asYaml } from "../page/yaml.js";
import { atFields, directoriesOf, instanceOf, withInstance } from "./plan.js";

/**
 * @import { FieldError } from "../page/field.js"
 * @import { GroupFile, Plan } from "./plan.js"
 * @typedef {{ engine: string, directory: string, port: number }} Server
 * @typedef {{ node: string, complete: boolean, units: { name: string, running: boolean }[], databases: Server[] }} Inventory
 * @typedef {{ cluster: string, configuration: string, groups: { name: string, nodes: string[] }[],
 *   members: { name: string, contact: string }[] }} Cluster
 * @typedef {{ what: string, level: string, mend: string | null }} HostRow
 * @typedef {{ document: string, version: string, differences: string[], hosts: HostRow[] }} Preview
 * @typedef {{ key: string, text: string, values: Record<string, string> }} Notice
 */

/** `apply` only warns of these, but the application would stop or stay unprotected. */
const BLOCKING_NOTICES = new Map([
  ["notice.HOST_NOT_CHECKED", ["home", "protect.offline"]],
  ["notice.ADDRESSES_NOT_CHECKED", ["address", "protect.offline"]],
  ["notice.ADDRESSES_NOT_PERMITTED", ["address", "notice.ADDRESSES_NOT_PERMITTED"]],
]);

/** The other rows of the host comparison concern bundled databases. */
const HOST_ROWS = ["address", "understudy", "clock", "zone", "memory", "processors"];

/**
 * @param {Inventory[]} inventory
 * @param {string} node
 * @param {string} unit
 */
export const isRunning = (inventory, node, unit) =>
  inventory.some((host) => host.node === node && host.units.some(({ name, running }) => name === unit && running));

/**
 * @param {Cluster} cluster
 * @param {Plan} plan
 */
const pairOf = ({ groups }, { home, backup }) => groups.find(({ nodes }) => nodes.includes(home) && nodes.includes(backup));

/**
 * @param {Cluster} cluster
 * @param {Plan} plan
 * @returns {FieldError[]}
 */
function nodeErrors(cluster, plan) {
  const chosen = [plan.home, plan.backup];
  const offline = cluster.members.filter(({ name, contact }) => chosen.includes(name) && !["SELF", "HEARD"].includes(contact));
  // With a second group on these nodes, the standalone one could never be paired again.
  const alone = pairOf(cluster, plan) ? [] : cluster.groups.filter(({ nodes }) => nodes.length === 1 && chosen.includes(nodes[0]));
  return [...offline.map(({ name }) => t("protect.offline", { node: name })), ...alone.map(({ name }) => t("protect.pair-first", { group: name }))]
    .map((problem) => ({ field: "home", problem }));
}

/**
 * Reads the group of the two nodes, or starts a new one.
 * @param {Cluster} cluster
 * @param {Plan} plan
 * @returns {Promise<{ version: string, group: GroupFile }>}
 */
async function readGroup(cluster, plan) {
  const pair = pairOf(cluster, plan);
  if (pair) {
    return await request("GET", `groups/${encodeURIComponent(pair.name)}`);
  }
  const taken = cluster.groups.map(({ name }) => name);
  let name = cluster.cluster;
  for (let number = 2; taken.includes(name); number++) {
    name = `${cluster.cluster}-${number}`;
  }
  return { version: cluster.configuration, group: { group: name, nodes: [plan.home, plan.backup], instances: [] } };
}

/**
 * @param {Plan} plan
 * @param {GroupFile} group
 * @param {Inventory[]} inventory
 * @returns {FieldError[]}
 */
function unitErrors({ kind, unit, backup }, group, inventory) {
  if (kind !== "systemd") {
    return [];
  }
  const owner = group.instances.find(({ services }) => services?.some((service) => service.unit === unit));
  const problem = owner ? t("protect.unit-taken", { unit, instance: owner.name })
    : isRunning(inventory, backup, unit) && t("protect.unit-on-standby", { unit, node: backup });
  return problem ? [{ field: "unit", problem }] : [];
}

/**
 * @param {Plan} plan
 * @returns {FieldError[]}
 */
function directoryErrors(plan) {
  /** @type {(inner: string, outer: string) => boolean} */
  const within = (inner, outer) => `${inner}/`.startsWith(outer.replace(/\/*$/, "/"));
  return directoriesOf(plan).flatMap((path) => {
    const overlaps = plan.database && (within(plan.adopt, path) || within(path, plan.adopt));
    const key = path.startsWith("/") ? overlaps && "protect.directory-database" : "protect.directory-relative";
    return key ? [{ field: "directories", problem: t(key, { path }) }] : [];
  });
}

/**
 * Runs the checks of `apply`, and those for mistakes that a group file may contain.
 * @param {Plan} plan
 * @param {Inventory[]} inventory
 * @returns {Promise<{ errors: FieldError[], preview?: Preview }>}
 */
export async function check(plan, inventory) {
  const cluster = await request("GET", "cluster");
  const errors = nodeErrors(cluster, plan);
  if (errors.length > 0) {
    return { errors };
  }
  const { version, group } = await readGroup(cluster, plan);
  const changed = withInstance(group, instanceOf(plan));
  const document = asYaml([changed]);
  // Otherwise the ledger, and not the chosen node, would decide whose data is kept.
  if (/^[\w-]+$/.test(plan.name) && (await request("GET", `pairing/names/${plan.name}`)).used) {
    errors.push({ field: "name", problem: t("protect.name-used", plan) });
  }
  errors.push(...unitErrors(plan, group, inventory), ...directoryErrors(plan));
  try {
    /** @type {{ differences: string[], notices: Notice[] }} */
    const { differences, notices } = await sent(document, version, true);
    for (const { key, values } of notices) {
      const blocking = BLOCKING_NOTICES.get(key);
      if (blocking) {
        errors.push({ field: blocking[0], problem: t(blocking[1], values) });
      }
    }
    return errors.length > 0 ? { errors } : { errors, preview: { document, version, differences, hosts: [] } };
  } catch (failure) {
    const nameRefused = errors.some(({ field }) => field === "name");
    return { errors: [...atFields(errorsOf(failure), plan, changed).filter(({ field }) => field !== "name" || !nameRefused), ...errors] };
  }
}

/**
 * Also compares the hosts as for a pairing, which finds another host that has the address.
 * @param {Plan} plan
 * @param {Inventory[]} inventory
 * @returns {ReturnType<typeof check>}
 */
export async function checkAndCompare(plan, inventory) {
  const { errors, preview } = await check(plan, inventory);
  if (!preview || !may("group.pair")) {
    return { errors, preview };
  }
  /** @type {{ rows: HostRow[] }} */
  const { rows } = await request("POST", "pairing/comparison", { home: plan.home, backup: plan.backup, address: plan.address });
  const hosts = rows.filter(({ what, level }) => level !== "FITS" && HOST_ROWS.includes(what));
  return hosts.some(({ what }) => what === "address") ? { errors: [{ field: "address", problem: t("pairing.why-address") }] }
    : { errors, preview: { ...preview, hosts } };
}
