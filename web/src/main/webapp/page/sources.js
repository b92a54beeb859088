// What says who people are beside the accounts here: the site's directory and a provider. A section of the page People.

import { h } from "./dom.js";
import { fileText } from "./encodings.js";
import { ask, ways } from "./node.js";
import { t } from "./text.js";

const ROLES = ["administrator", "operator", "viewer"];
const USUAL_FILTER = "(|(sAMAccountName={name})(uid={name}))";
const $ = (id) => document.getElementById(id);

// Opens the present dialog again, if another one took its place.
let reopen = () => {};
// Null until the first answer.
let kept = null;
let publicUrl = null;

export async function readSources() {
  [kept, { publicUrl }] = await Promise.all([ask("people/sources"), ways()]);
}

function line(which, title, button, ...now) {
  const known = kept[which] !== null;
  return [h("dt", {}, t(title)),
    h("dd", {}, known ? now : t("sources.none"), " ", button(known ? "people.change" : "sources.set", which, ""))];
}

export function sources(button) {
  if (kept === null) {
    return null;
  }
  const { directory, provider } = kept;
  return h("section", { class: "card", "aria-label": t("sources.title") },
    h("h2", {}, t("sources.title")),
    h("p", { class: "label" }, t("sources.why")),
    h("dl", {},
      line("directory", "sources.directory", button, directory?.servers.join(" ")),
      line("provider", "sources.provider", button, `${provider?.name}: ${provider?.issuer}`)));
}

function text(id, value, attributes = {}) {
  return h("label", {}, h("span", {}, t(`sources.${id}`)),
    h("input", { id: `source-${id}`, autocomplete: "off", spellcheck: "false", value: value ?? "", ...attributes }));
}

function secret(id) {
  return text(id, "", { type: "password", autocomplete: "new-password" });
}

function lines(id, label, value) {
  const area = h("textarea", { id: `source-${id}`, rows: 2, spellcheck: "false" });
  area.value = value ?? "";
  return h("label", {}, h("span", {}, label), area);
}

function names(roles) {
  return ROLES.map((role) => lines(role, t(`sources.names-${role}`), roles?.[role].join("\n")));
}

// Windows saves a certificate as bytes as well as text.
async function readFile(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const isText = bytes[0] !== 0x30;
  const coded = () => btoa(String.fromCharCode(...bytes)).replace(/.{64}/g, "$&\n");
  $("source-authority").value = isText ? await fileText(file, { fatal: false })
    : `-----BEGIN CERTIFICATE-----\n${coded()}\n-----END CERTIFICATE-----\n`;
}

function authority(value) {
  const file = h("input", { type: "file", accept: ".pem,.crt,.cer,.der" });
  file.addEventListener("change", () => file.files[0] && readFile(file.files[0]));
  return [lines("authority", t("sources.authority"), value), h("label", {}, h("span", {}, t("sources.file")), " ", file)];
}

function written(id) {
  return $(`source-${id}`).value.trim();
}

function parted(id, mark) {
  return written(id).split(mark).map((one) => one.trim()).filter(Boolean);
}

function roles() {
  return Object.fromEntries(ROLES.map((role) => [role, parted(role, "\n")]));
}

function directoryNow() {
  return { servers: parted("servers", /[\s,]+/), authority: written("authority"), reader: written("reader"),
    password: $("source-password").value, base: written("base"), filter: written("filter"), groups: roles() };
}

function providerNow() {
  return { name: written("name"), issuer: written("issuer"), authority: written("authority"), client: written("client"),
    secret: $("source-secret").value, claim: written("claim"), scope: written("scope"), roles: roles() };
}

function sent(method, body) {
  return { method, headers: { "Content-Type": "application/json", "If-Match": `"${kept.count}"` }, ...(body ? { body: JSON.stringify(body) } : {}) };
}

async function tryDirectory() {
  // The fields may be gone for a while when the answer comes.
  const password = $("source-try-password").value;
  const found = await ask("people/sources/directory/trial",
    sent("POST", { settings: directoryNow(), name: written("try-name"), password }), 20000);
  const { server, person } = found;
  if (!person) {
    return [t("sources.nobody", { server })];
  }
  const verdict = found.proven ? t("sources.right") : t("sources.wrong", { said: found.said });
  return [t("sources.found", { server, person }), password && verdict,
    found.role ? t("sources.role", { role: t(`role-of.${found.role}`) }) : t("sources.no-role"),
    found.groups.length ? t("sources.groups", { groups: found.groups.join("; ") }) : null].filter(Boolean);
}

async function tryProvider() {
  const { ahead } = await ask("people/sources/provider/trial", sent("POST", providerNow()), 20000);
  return [t("sources.answers", { n: Math.abs(ahead) })];
}

// Trying out leaves the dialog open and everything typed in its place.
function trial(act, refused, ...fields) {
  const outcome = h("output", { id: "source-outcome" });
  const now = h("button", { type: "button", id: "source-try" }, t("sources.try"));
  now.addEventListener("click", async () => {
    now.disabled = true;
    try {
      outcome.replaceChildren(...(await act()).map((one) => h("p", {}, one)));
    } catch (failed) {
      outcome.replaceChildren(h("p", { class: "problem" }, refused(failed)));
    } finally {
      now.disabled = false;
      if (!now.isConnected) {
        // The password was asked for in between.
        reopen();
      }
    }
  });
  return h("fieldset", {}, h("legend", {}, t("sources.try")), fields, h("p", {}, now), outcome);
}

function removal(which) {
  return kept[which] && h("label", { class: "check" }, h("input", { type: "checkbox", id: "source-remove" }), " ", t("sources.remove"));
}

function keep(which, now) {
  const path = `people/sources/${which}`;
  return () => ask(path, $("source-remove")?.checked ? sent("DELETE") : sent("PUT", now()), 15000).then(() => undefined);
}

// `dialog` asks again with what was entered where the node refuses; `refused` says why in words.
export function changeDirectory(dialog, refused) {
  const now = kept.directory;
  reopen = dialog(t("sources.directory"), [
    text("servers", now?.servers.join(" "), { placeholder: "ldaps://dc1.example.com ldaps://dc2.example.com" }),
    ...authority(now?.authority),
    text("reader", now?.reader, { placeholder: "CN=Understudy,OU=Services,DC=example,DC=com" }), secret("password"),
    text("base", now?.base, { placeholder: "DC=example,DC=com" }), text("filter", now?.filter ?? USUAL_FILTER),
    ...names(now?.groups),
    trial(tryDirectory, refused, text("try-name"), secret("try-password")),
    h("p", {}, t("sources.ends")), removal("directory")], t("sources.now"), keep("directory", directoryNow));
}

export function changeProvider(dialog, refused) {
  const now = kept.provider;
  reopen = dialog(t("sources.provider"), [
    text("name", now?.name), text("issuer", now?.issuer, { placeholder: "https://login.example.com/realms/site" }),
    h("p", { class: "label" }, t("sources.back", { url: publicUrl ?? `${location.origin}/` })),
    text("client", now?.client), secret("secret"), ...authority(now?.authority),
    text("scope", now?.scope ?? "openid profile"), text("claim", now?.claim ?? "groups"), ...names(now?.roles),
    trial(tryProvider, refused), h("p", {}, t("sources.ends")), removal("provider")], t("sources.now"), keep("provider", providerNow));
}
