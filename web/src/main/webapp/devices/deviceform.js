// Adding, editing, querying and removing a device, for the inventory and the device's page.

import { buttons, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { ENCODINGS } from "../page/encodings.js";
import { field, form, query, send } from "../page/form.js";
import { refused } from "../page/frame.js";
import { attempt, button, choice, confirmAction, get, onButtons, reload } from "../page/listing.js";
import { may } from "../page/me.js";
import { ask } from "../page/node.js";
import { t } from "../page/text.js";
import { parameter } from "../page/urlstate.js";
import { keyFields, readKey } from "./keyform.js";
import { trouble } from "./words.js";

/** @import { Row } from "../page/pagedrows.js" */

/** @type {{ groups: Row[], kinds: Row[] }} */
export const catalogue = { groups: [], kinds: [] };

export async function readCatalogue() {
  [catalogue.groups, catalogue.kinds] = await Promise.all([get("devices/groups"), get("devices/kinds")]);
}

/** @param {string} id */
const input = (id) => /** @type {HTMLInputElement} */ (document.getElementById(id));

/** @param {Row} device */
export const kindOf = (device) => catalogue.kinds.find((kind) => kind.name === device.kind)?.title ?? device.kind;

/** @param {string} none the text key of the empty choice */
export const groupChoices = (none) => [["", t(none)], ...catalogue.groups.map((one) => [one.name, one.name])];

/** @param {Row} device */
export const deviceButtons = ({ id }) => [button("devices.change", "change", id), button("devices.ask", "ask", id), button("devices.remove", "remove", id)];

/** @param {Row | null} device null for a new one */
export function openDevice(device) {
  const there = device ?? { address: "", name: "", kind: "", group: parameter("group") || (catalogue.groups.length === 1 ? catalogue.groups[0].name : ""), port: null, key: {} };
  form(t(device ? "devices.change-one" : "devices.add", { name: there.name }), [
    h("div", { class: "form" },
      field("ask-address", "devices.address", { required: true, value: there.address, maxlength: 253 }),
      field("ask-name", "devices.name", { value: there.name, maxlength: 100 }),
      choice("ask-group", "devices.groups", groupChoices("devices.no-group"), there.group),
      choice("ask-kind", "devices.kind", [["", t("devices.kind-found")], ...catalogue.kinds.map((one) => [one.name, one.title])], there.kind),
      field("ask-port", "devices.port", { type: "number", min: 1, max: 65535, value: there.port ?? "" }, "devices.port-hint"),
      choice("ask-encoding", "devices.encoding", ENCODINGS.map((one) => [one, one]), device?.encoding ?? "UTF-8"),
      field("ask-note", "devices.note", { value: there.note ?? "", maxlength: 200 })),
    keyFields(there.key, "devices.key-of-group")],
  t(device ? "devices.save" : "devices.add-now"), async () => {
    const saved = await send(device ? "PUT" : "POST", `devices${device ? `/${device.id}` : ""}`, {
      address: input("ask-address").value, name: input("ask-name").value, group: input("ask-group").value, kind: input("ask-kind").value,
      port: input("ask-port").value ? Number(input("ask-port").value) : null, note: input("ask-note").value, key: readKey(),
      encoding: input("ask-encoding").value, editVersion: device?.editVersion,
    }).finally(reload); // After an edit conflict too, so that the form reopens with the current values.
    if (!device) {
      await question(saved);
    }
  }, "ask-address");
}

// Says what the device is, and offers what comes next: to accept its host key, and to have it know both servers.
/** @param {Row} device */
async function question(device) {
  openDialog([h("h2", {}, device.name), h("p", { role: "status" }, t("devices.asking"))], () => {});
  try {
    answered(await ask(`devices/${device.id}/question`, { method: "POST" }, 20000));
  } catch (failed) {
    openDialog([h("h2", {}, device.name), h("p", { class: "problem", role: "alert" }, refused(failed)), buttons(t("devices.ask-again"))], () => question(device));
  }
  await reload();
}

/** @param {Row} answer */
function answered({ device, trouble: why }) {
  const print = ["HOST_KEY_NEW", "HOST_KEY_CHANGED"].includes(why?.cause) ? why.values.found : null;
  const group = catalogue.groups.find((one) => one.name === device.group);
  const push = (why === null || print) && (group?.logins || group?.traps) && may("devices.push");
  const says = print ? t("devices.is-its-key") : why ? trouble(why) : t("devices.is", { kind: kindOf(device) || device.says, version: device.version || "–" });
  if (why && !print) {
    openDialog([h("h2", {}, device.name), h("p", { class: "problem" }, says), buttons(t("devices.ask-again"))], () => question(device));
    return;
  }
  openDialog([h("h2", {}, device.name), h("p", {}, says),
    print && h("p", { class: "line print" }, print), print && h("p", { class: "label" }, t("devices.print-why")),
    push && h("p", {}, t("devices.both-why", { servers: [...new Set([...(group.logins?.servers ?? []), ...(group.traps?.managers ?? [])])].join(", ") })),
    buttons(t(push ? (print ? "devices.accept-and-push" : "devices.check-now") : print ? "devices.accept" : "devices.good"))],
  () => attempt(async () => {
    if (print) {
      const { address, port, name, kind, group: ofGroup, note, editVersion } = device;
      await send("PUT", `devices/${device.id}`, { address, port, name, kind, group: ofGroup, note, editVersion, hostKey: print });
    }
    if (push) {
      const job = await send("POST", "devices/jobs", { kind: "CHECK", group: device.group, devices: [device.id] });
      location.href = query("device.html", { id: device.id, check: job.id });
    } else if (print) {
      await question(device);
    }
  }));
  // The dialog was open before: a browser moves no focus then.
  /** @type {HTMLElement} */ (document.querySelector("#ask button.main")).focus();
}

/**
 * Makes the {@link deviceButtons} work.
 * @param {(id: string) => Row} byId
 * @param {() => unknown} [removed]
 */
export function onDeviceButtons(byId, removed) {
  onButtons({
    change: (id) => openDevice(byId(id)),
    ask: (id) => question(byId(id)),
    remove: (id) => confirmAction(t("devices.remove-title", byId(id)), "devices.remove-why", "devices.remove", () => send("DELETE", `devices/${id}`).then(removed)),
  });
}
