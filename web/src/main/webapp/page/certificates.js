// The page of the nodes' certificates: whether browsers take them, for how long, and whom to trust for it.

import { command as inlineCommand, commandBlock } from "./command.js";
import { buttons, openDialog } from "./dialog.js";
import { h, morph } from "./dom.js";
import { fileText } from "./encodings.js";
import { complaints, openPage, pause, readUntilAnswered, refused } from "./frame.js";
import { loading } from "./loading.js";
import { may } from "./me.js";
import { ask, isSignedIn } from "./node.js";
import { badge } from "./parts.js";
import { clock, message, t } from "./text.js";

const WARN_DAYS = 30;
const ALARM_DAYS = 3;
const FILE = "understudy-authority.crt";

// Commands are the same in every language.
const SYSTEMS = [
  ["Windows", `certutil -addstore Root ${FILE}`, "certificates.windows"],
  ["macOS", `sudo security add-trusted-cert -d -k /Library/Keychains/System.keychain ${FILE}`],
  ["Debian, Ubuntu", `sudo cp ${FILE} /usr/local/share/ca-certificates/understudy.crt && sudo update-ca-certificates`],
  ["Red Hat, Fedora", `sudo trust anchor ${FILE}`],
  ["Firefox", null, "certificates.firefox"],
  ["Java", `keytool -importcert -cacerts -alias understudy -file ${FILE}`],
];
const $ = (id) => document.getElementById(id);
const model = { all: null, silent: null, problem: null, done: null, notices: [] };

const day = (iso) => clock(iso, { year: "numeric", month: "short", day: "numeric" });

function left(one) {
  const tone = one.daysLeft < ALARM_DAYS ? "alarm" : one.daysLeft < WARN_DAYS ? "warn" : "good";
  return badge(tone, one.daysLeft < 0 ? t("certificates.over") : t("certificates.left", { days: one.daysLeft }));
}

function fact(label, ...said) {
  return h("div", {}, h("dt", {}, t(label)), h("dd", {}, said));
}

function certificate(one) {
  return h("section", { class: "card certificate", "data-key": one.node, "aria-label": one.node },
    h("h2", {}, one.node, " ", one.sha256 && left(one)),
    one.problem && h("p", { class: "problem" }, message(one)),
    one.sha256 ? [
      h("p", {}, t(one.own ? "certificates.own" : "certificates.cluster")),
      one.own && one.daysLeft < WARN_DAYS && h("p", { class: "because" }, t("certificates.ends")),
      h("dl", {}, fact("certificates.names", one.names.join(", ")), fact("certificates.issuer", one.issuer),
        fact("certificates.from", day(one.from)), fact("certificates.until", day(one.until)),
        fact("certificates.sha256", h("code", { class: "print" }, one.sha256))),
    ] : !one.problem && h("p", {}, t("certificates.none")));
}

function trust() {
  const authority = model.all.find((one) => one.authority)?.authority;
  return h("section", { class: "card", "data-key": "trust", "aria-label": t("certificates.trust") },
    h("h2", {}, t("certificates.trust")),
    h("p", {}, t("certificates.trust-why")),
    h("p", { class: "actions" }, h("a", { class: "button", href: "authority", download: FILE }, t("certificates.download")),
      h("a", { class: "button", href: "authority?form=der", download: FILE }, t("certificates.download-der"))),
    authority && [h("p", {}, t("certificates.compare"), " ", inlineCommand("understudy access ca")), h("p", {}, h("code", { class: "print" }, authority))],
    SYSTEMS.map(([system, command, why]) => h("details", { "data-key": system }, h("summary", {}, system),
      command && commandBlock(command), why && h("p", {}, t(why)))));
}

function change() {
  const own = model.all.some((one) => one.own);
  return h("section", { class: "card", "data-key": "change", "aria-label": t("certificates.change") },
    h("h2", {}, t("certificates.change")),
    h("p", {}, t("certificates.change-why")),
    h("p", { class: "actions" }, h("button", { type: "button", "data-what": "install" }, t("certificates.install")),
      own ? h("button", { type: "button", "data-what": "back" }, t("certificates.back"))
        : h("button", { type: "button", "data-what": "renew" }, t("certificates.renew"))));
}

function page() {
  return h("main", { id: "all" },
    h("div", { class: "notes", role: "status" }, complaints(model),
      model.done && h("p", { class: "note good" }, model.done), model.notices.map((notice) => h("p", { class: "note warn" }, notice))),
    !model.all ? !model.silent && loading()
      : [model.all.map(certificate), trust(), may("certificates.change") && change()]);
}

function draw() {
  $("name").textContent = t("certificates.title");
  document.title = `${t("certificates.title")} – Understudy`;
  if (isSignedIn()) {
    morph($("all"), page());
  }
}

function read() {
  return readUntilAnswered({ model, draw, read: async () => {
    model.all = await ask("certificates", {}, 12000);
  } });
}

// A notice is what it is about and a list, with a colon between.
function noticed(text) {
  const colon = text.indexOf(":");
  return t(`certificates.notice-${text.slice(0, colon)}`, { what: text.slice(colon + 1) });
}

async function changed(request, path = "certificates/own") {
  const answer = await ask(path, request, 15000);
  model.problem = null;
  model.done = t("certificates.done", { nodes: answer.nodes.join(", ") });
  model.notices = [...Object.entries(answer.failed).map(([node, why]) => t("certificates.failed", { node, why })), ...answer.notices.map(noticed)];
  draw();
  // The nodes open their port anew with it.
  await pause(4000);
  await read();
}

async function act(request, path) {
  try {
    await changed(request, path);
  } catch (failed) {
    model.problem = refused(failed);
    draw();
  }
}

/** @type {{name: string, base64: string} | null} The PKCS#12 file that was chosen in the dialog. */
let archive = null;

/**
 * Opens the dialog. After a refusal the text and the file stay, and the password does not.
 * @param {string} [problem]
 * @param {string} [pem]
 */
function install(problem, pem = "") {
  archive = problem ? archive : null;
  openDialog([
    h("h2", {}, t("certificates.install-title")),
    h("p", {}, t("certificates.install-why")),
    h("label", {}, h("span", {}, t("certificates.files")), h("input", { type: "file", id: "pem-files", multiple: true, accept: ".pem,.crt,.cer,.key,.txt,.p12,.pfx" })),
    h("p", { id: "pem-archive", role: "status" }),
    h("label", {}, h("span", {}, t("certificates.text")), h("textarea", { id: "pem", rows: 8, spellcheck: "false" })),
    h("label", {}, h("span", {}, t("certificates.password")), h("input", { type: "password", id: "pem-password", autocomplete: "off" })),
    problem && h("p", { class: "problem", role: "alert" }, problem),
    buttons(t("certificates.install-now"), true),
  ], async () => {
    const text = $("pem").value;
    const body = JSON.stringify({ pem: text, pkcs12: archive?.base64, password: $("pem-password").value || undefined });
    $("pem-password").value = "";
    try {
      await changed({ method: "PUT", headers: { "Content-Type": "application/json" }, body });
    } catch (failed) {
      install(refused(failed), text);
    }
  });
  $("pem").value = pem;
  showArchive();
}

function showArchive() {
  $("pem-archive").textContent = archive ? t("certificates.archive", { name: archive.name }) : "";
  $("pem-archive").hidden = !archive;
  $("pem").required = !archive;
}

/**
 * Adds a text file to the text field. A file that begins with a long ASN.1 sequence is PKCS#12.
 * @param {File} file
 */
async function addFile(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (bytes[0] === 0x30 && (bytes[1] & 0xf8) === 0x80) {
    archive = { name: file.name, base64: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join("")) };
  } else {
    const text = await fileText(file, { fatal: false });
    $("pem").value = [$("pem").value, text].filter(Boolean).join("\n");
  }
}

document.addEventListener("change", async (event) => {
  if (event.target.id === "pem-files") {
    archive = null;
    await Promise.all([...event.target.files].map(addFile));
    showArchive();
  }
});
document.addEventListener("click", (event) => {
  const { what } = event.target.closest("button[data-what]")?.dataset ?? {};
  ({
    install: () => install(),
    back: () => openDialog([h("h2", {}, t("certificates.back")), h("p", {}, t("certificates.back-why")), buttons(t("certificates.back-now"))],
      () => act({ method: "DELETE" })),
    renew: () => openDialog([h("h2", {}, t("certificates.renew-title")), h("p", {}, t("certificates.renew-why")), buttons(t("certificates.renew-now"))],
      () => act({ method: "POST" }, "certificates/renew")),
  })[what]?.();
});

openPage({ entered: read, left: () => { model.all = null; }, draw });
