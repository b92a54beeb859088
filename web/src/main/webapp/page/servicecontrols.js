// The figures and buttons of a service on one node, for the instance page and the Services page.

import { buttons, isAsking, openDialog } from "./dialog.js";
import { h } from "./dom.js";
import { may } from "./me.js";
import { Refusal, ask } from "./node.js";
import { bytes, clock, millis, number, t, word } from "./text.js";

/**
 * @typedef {{ started?: string, cpuPercent?: number, memoryBytes?: number, usedPercent?: number, latencyMillis?: number }} Use
 * @typedef {{ name: string, node: string, condition: string, byHand: boolean, mode?: string, pid?: number, use?: Use }} Process
 * @typedef {{ instance: string, service: string, node: string }} Target
 */

/** @param {Target} target */
export const servicePath = ({ instance, service }) => `instances/${encodeURIComponent(instance)}/services/${encodeURIComponent(service)}`;

/**
 * Returns the start time, resource usage and start mode of a service; of a volume, how full and how fast it is.
 * @param {Process} process
 */
export function serviceFigures({ mode, pid, use }) {
  const { started, cpuPercent, memoryBytes, usedPercent, latencyMillis } = use ?? {};
  return [
    started && t("services.started", { time: clock(started) }),
    pid != null && t("services.pid", { pid }),
    cpuPercent != null && t("services.cpu", { percent: number(cpuPercent, 1) }),
    memoryBytes != null && t("services.memory", { bytes: bytes(memoryBytes) }),
    usedPercent != null && t("services.used", { percent: number(usedPercent) }),
    latencyMillis != null && t("services.latency", { time: millis(latencyMillis) }),
    mode && t("services.start-mode", { mode: word("mode", mode) }),
  ].filter(Boolean).join(" · ");
}

/**
 * @param {Process} process
 * @param {{ name: string, active: string | null }} instance
 */
export function serviceButtons({ byHand, condition, mode, name, node }, instance) {
  const shared = { type: "button", class: "small", "data-instance": instance.name, "data-node": node };
  const serving = instance.active === node;
  /** @type {(action: string, label: string) => HTMLElement} */
  const button = (action, label) =>
    h("button", { ...shared, "data-do": `${action}_SERVICE`, "data-service": name, "data-serving": String(serving) }, label);
  const runsThere = serving || byHand || condition !== "STOPPED";
  return mode && [
    runsThere && may("service.run") && (condition === "STOPPED" || byHand ? button("START", t("services.start"))
      : [button("RESTART", t("services.restart")), button("STOP", t("services.stop"))]),
    may("service.log") && h("button", { ...shared, "data-log": name }, t("services.log")),
  ];
}

/**
 * Performs a button's action. A stop or restart asks first; a stop that would move the instance is refused with that
 * reason, and asks again.
 * @param {DOMStringMap} button the button's data attributes
 * @param {(failure?: unknown) => void} done
 * @param {string} [reason]
 */
export function actOnService(button, done, reason) {
  const { do: kind = "", instance = "", service = "", node = "", serving } = button;
  const action = kind.replace("_SERVICE", "").toLowerCase();
  const query = `node=${encodeURIComponent(node)}${reason ? "&confirm=true" : ""}`;
  const send = async () => {
    try {
      await ask(`${servicePath({ instance, service, node })}/${action}?${query}`, { method: "POST" }, 15000);
      done();
    } catch (failure) {
      if (action === "stop" && !reason && failure instanceof Refusal && failure.problem.code === "WRONG_STATE" && !isAsking()) {
        actOnService({ do: kind, instance, service, node, serving }, done, failure.problem.detail);
      } else {
        done(failure);
      }
    }
  };
  if (action === "start") {
    send();
    return;
  }
  const values = { service, node, action: t(`action.${kind}`) };
  openDialog([
    h("h2", {}, t("services.ask", values)),
    h("p", { class: reason ? "problem" : null }, reason ?? t(`services.${action}-ask`, values)),
    serving === "true" ? h("p", { class: "problem" }, t("services.on-active", values)) : h("p", {}, t("services.on-standby", values)),
    buttons(t("action.now", values), false),
  ], send, undefined);
}
