// The processes of the built-in services on both nodes: figures, buttons and logs.

import { h } from "../page/dom.js";
import { evidenceLines, isFailing, readExcerpt } from "../page/evidence.js";
import { request } from "../page/request.js";
import { actOnService, serviceButtons, serviceFigures } from "../page/servicecontrols.js";
import { followLogs, logPanel } from "../page/servicelog.js";

/**
 * @import { Service } from "./api.js"
 * @typedef {import("../page/servicecontrols.js").Process & { excerpt?: import("../page/evidence.js").Evidence | null }} Process
 * @typedef {{ name: string, active: string | null, services: Process[] }} Instance
 */

export class Processes {
  /** @type {Instance[]} */
  #instances = [];
  /** @type {import("../page/servicelog.js").Log | null} */
  log = null;

  /**
   * @param {() => void} draw
   * @param {(failure?: unknown) => void} acted called when a start, stop or restart has begun or was refused
   */
  constructor(draw, acted) {
    followLogs(this, draw);
    document.addEventListener("click", ({ target }) => {
      if (target instanceof HTMLButtonElement && target.matches(".service-cards [data-do]")) {
        actOnService(target.dataset, acted);
      }
    });
  }

  /** @param {Service[]} services */
  async refresh(services) {
    /** @type {{ groups: { instances: Instance[] }[] }} */
    const { groups } = services.some(({ enabled }) => enabled) ? await request("GET", "cluster") : { groups: [] };
    const instances = groups.flatMap((group) => group.instances);
    await Promise.all(instances.flatMap(({ name, services: processes }) => processes
      .filter((one) => isFailing(one) && services.some(({ instance, process }) => instance === name && process === one.name))
      .map(async (one) => Object.assign(one, { excerpt: await readExcerpt(name, one) }))));
    this.#instances = instances;
  }

  /**
   * @param {Service} service
   * @param {string} node
   */
  render(service, node) {
    const instance = this.#instances.find(({ name }) => name === service.instance);
    const process = instance?.services.find((one) => one.name === service.process && one.node === node);
    const log = this.log;
    return instance && process && [
      h("p", { class: "label" }, serviceFigures(process)),
      evidenceLines(process.excerpt),
      h("p", { class: "actions" }, serviceButtons(process, instance)),
      log?.instance === instance.name && log.service === process.name && log.node === node && logPanel(log),
    ];
  }
}
