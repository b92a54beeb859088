// Asks the node for the plan that follows from the wizard's answers.

import { COMMAND } from "../page/groupfields.js";
import { request } from "../page/request.js";
import { message } from "../page/text.js";

/**
 * @typedef {Record<string, string>} Plan the values of the wizard's fields
 * @typedef {{ engine: string, directory: string, port: number }} Server
 * @typedef {{ node: string, complete: boolean, units: { name: string, running: boolean }[], databases: Server[] }} Inventory
 * @typedef {{ kind: string, value: string, reason: string }} Entry
 * @typedef {{ name: string, home: string, backup: string, entries: Entry[], warnings: Entry[], obstacles: Entry[],
 *   notices: object[], document: string, digest: string }} Preview
 */

/**
 * @param {Preview} preview
 * @param {string} kind
 */
export const valuesOf = ({ entries }, kind) => entries.filter((entry) => entry.kind === kind).map(({ value }) => value);

/** @param {Entry} entry */
export const reasonOf = (entry) => message(entry, "reason");

/**
 * @param {Plan} plan
 * @param {boolean} withData whether the user has seen the data that was discovered
 */
export function requestOf(plan, withData) {
  const { home, backup, kind, probe, target, database } = plan;
  return {
    home, backup, name: plan.name || undefined,
    ...kind === "systemd" ? { application: plan.unit } : { command: COMMAND.read(plan.command) },
    probe: probe === "auto" ? undefined : probe === "none" ? {}
      : { [probe]: probe === "command" ? COMMAND.read(target) : target, expect: probe === "http" && plan.expect || undefined },
    ...withData && {
      address: plan.address || undefined,
      files: plan.directories.split("\n").map((line) => line.trim()).filter(Boolean),
      database: database === "auto" ? undefined : database ? { engine: plan.engine, adopt: plan.adopt, port: plan.port || undefined } : {},
    },
  };
}

/**
 * Returns the node's plan, and its obstacles at the wizard's fields.
 * @param {Plan} plan
 * @param {boolean} withData
 */
export async function check(plan, withData) {
  /** @type {Preview} */
  const preview = await request("POST", "applications/plan", requestOf(plan, withData));
  const application = plan.kind === "systemd" ? "unit" : "command";
  /** @type {Record<string, string>} */
  const fields = { application, jobs: application, files: "directories" };
  return { preview, errors: preview.obstacles.map((one) => ({ field: fields[one.kind] ?? one.kind, problem: reasonOf(one) })) };
}
