// One card for each built-in service, with its state and actions.

import { h } from "../page/dom.js";
import { linkTo } from "../page/headline.js";
import { day, mark } from "../page/listing.js";
import { may } from "../page/me.js";
import { badge, fact } from "../page/parts.js";
import { t } from "../page/text.js";

/**
 * @import { Change, Service } from "./api.js"
 * @import { Processes } from "./processes.js"
 */

/** @type {Record<string, string>} */
export const TONES = { DISABLED: "quiet", STARTING: "busy", STOPPING: "busy", RUNNING: "good", FAILED: "alarm", UNREACHABLE: "warn" };

/** @param {string} service */
export const titleOf = (service) => t(`builtin.name-${service}`);

/**
 * @param {string} action
 * @param {string} service
 * @param {string} label
 * @param {object} [attributes]
 */
export function actionButton(action, service, label, attributes) {
  return h("button", { type: "button", "data-builtin": action, value: service, ...attributes }, label);
}

/**
 * Lists what a dry run found.
 * @param {Change} change
 */
export function changeList({ changes, warnings }) {
  return [h("ul", { class: "changes" }, changes.map((line) => h("li", {}, line))), warningNotes(warnings)];
}

/** @param {string[]} warnings */
export const warningNotes = (warnings) => warnings.map((line) => h("p", { class: "note warn" }, line));

/**
 * @param {Service} service
 * @param {Processes} processes
 */
function details(service, processes) {
  const { instance, addresses, certificateExpires, nodes, managed } = service;
  return [
    h("dl", {},
      instance && fact("pairing.instance", linkTo(instance, instance)),
      addresses.length > 0 && fact("pairing.address", addresses.join(", ")),
      certificateExpires && fact("builtin.certificate-expires", day(certificateExpires))),
    h("ul", { class: "rows" }, nodes.map(({ node, state, detail }) =>
      h("li", { "data-key": node }, mark(TONES[state], t(`builtin.node-${state}`, { node })), detail && h("p", { class: "label" }, detail),
        processes.render(service, node)))),
    !managed && h("p", { class: "label" }, t("builtin.unmanaged")),
  ];
}

/** @param {Service} service */
function actions({ name, enabled, managed, authority }) {
  if (!enabled) {
    return [may("services.change") && actionButton("enable", name, t("builtin.enable-open"))];
  }
  return [
    managed && may("configuration.read") && actionButton("settings", name, t("builtin.settings")),
    may("service.run") && actionButton("test", name, t("builtin.test")),
    authority && actionButton("authority", name, t("builtin.authority")),
    may("services.change") && actionButton("disable", name, t("builtin.disable-open"), { class: "quiet" }),
  ];
}

/**
 * @param {Service[]} services
 * @param {Processes} processes
 */
export function serviceCards(services, processes) {
  return h("div", { class: "service-cards", "data-key": "services" }, services.map((service) =>
    h("section", { class: "card", id: `service-${service.name}`, "data-key": service.name, "aria-label": titleOf(service.name) },
      h("h2", {}, titleOf(service.name), " ", badge(TONES[service.state], t(`builtin.state-${service.state}`))),
      h("p", { class: "label" }, t(`builtin.about-${service.name}`)),
      service.enabled && details(service, processes),
      h("p", { class: "actions" }, actions(service)))));
}
