// Who is signed in: the name in the header, what they may do, and what is their own.

import "./top.js";
import { openOwnTotp } from "../totp/account.js";
import { announce } from "./announce.js";
import { buttons, closeButton, openDialog } from "./dialog.js";
import { Refusal, ask, begin, credentials, isSignedIn, signOut } from "./node.js";
import { h } from "./dom.js";
import { showMenu } from "./menu.js";
import { ROOT } from "./root.js";
import { t } from "./text.js";

const $ = (id) => document.getElementById(id);

// What a button of the page needs; one that is not here is for everybody.
const NEEDS = {
  SWITCHOVER: "instance.move", FAILOVER: "instance.move", FALLBACK: "instance.move", RECOVER: "instance.move",
  RESYNC: "instance.move", hold: "instance.hold", extend: "instance.hold", release: "instance.hold", START_SERVICE: "service.run",
  BACKUP: "copies.run", DRILL: "copies.run", STOP_RUN: "copies.run", UNPACK: "copies.run",
  RESTORE: "copies.restore", BACK: "copies.restore",
};

let me = null;

export function may(permission) {
  return me?.permissions.includes(permission) ?? false;
}

export const ownRole = () => me?.role;

// Whether a built-in service is set up on this node.
export function hasPart(part) {
  return me?.parts?.includes(part) ?? false;
}

export async function learnWho() {
  me = isSignedIn() ? await ask("session") : null;
  showMe();
}

export function forgetWho() {
  me = null;
  showMe();
}

export function showMe() {
  const named = me?.kind === "session";
  $("me").hidden = !named;
  $("me").textContent = named ? `${me.name} · ${t(`role-of.${me.role}`)}` : "";
  showMenu(me !== null, may, me?.parts ?? []);
  $("sign-out").hidden = !isSignedIn();
  $("sign-out").textContent = t("page.sign-out");
}

// Nobody is shown what they may not do.
export function hideWhatIsNotAllowed(all) {
  for (const button of all.querySelectorAll("button[data-do]")) {
    const needs = NEEDS[button.dataset.do];
    button.hidden = me !== null && needs !== undefined && !may(needs);
  }
}

// Whose password is kept elsewhere changes it there.
function askNothing() {
  openDialog([h("h2", {}, t("who.own-title", { name: me.name })), h("p", {}, t("who.elsewhere")),
    h("p", {}, h("button", { type: "button", id: "out-everywhere", class: "quiet" }, t("who.out-everywhere"))), closeButton()], () => {});
  offerOut();
}

function offerOut() {
  $("out-everywhere").addEventListener("click", () => {
    $("ask").close("no");
    signOut(true);
  });
}

function askPassword(problem) {
  const field = (id, key, complete) => h("label", {}, h("span", {}, t(key)),
    h("input", { id, type: "password", autocomplete: complete, required: true, minlength: complete === "new-password" ? 12 : 0 }));
  openDialog([
    h("h2", {}, t("who.own-title", { name: me.name })),
    field("ask-password", "who.password", "current-password"),
    field("ask-fresh", "who.fresh", "new-password"),
    field("ask-repeated", "selfservice.repeat", "new-password"),
    h("p", {}, t("who.fresh-why")),
    problem && h("p", { class: "problem", role: "alert" }, problem),
    h("p", { class: "deeds" }, h("button", { type: "button", id: "own-totp", class: "quiet" }, `${t("totp.title")}…`),
      h("a", { class: "button quiet", href: `${ROOT}people.html#tokens` }, t("people.tokens")),
      h("button", { type: "button", id: "out-everywhere", class: "quiet" }, t("who.out-everywhere"))),
    buttons(t("who.change"), true),
  ], async () => {
    if ($("ask-fresh").value !== $("ask-repeated").value) {
      askPassword(t("selfservice.differ"));
      return;
    }
    try {
      await begin("session/password", { password: $("ask-password").value, fresh: $("ask-fresh").value }, "PUT", credentials());
      announce(t("selfservice.changed"));
    } catch (failed) {
      askPassword(failed instanceof Refusal ? `${failed.problem.detail} ${failed.problem.next ?? ""}` : t("who.silent"));
    }
  });
  offerOut();
  $("own-totp").addEventListener("click", openOwnTotp);
}

$("me").addEventListener("click", () => {
  if (me?.name && me.role) {
    (me.by ? askNothing : askPassword)();
  }
});
$("sign-out").addEventListener("click", () => signOut(false));
