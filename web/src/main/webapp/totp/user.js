// Issues and resets the TOTP token of a RADIUS user.

import { closeButton, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { field, form, query, send } from "../page/form.js";
import { ask } from "../page/node.js";
import { minute, t } from "../page/text.js";
import { recoveryView, secretView, valueOf } from "./setup.js";

/**
 * @param {string} name
 * @param {() => Promise<unknown>} done called after a change
 */
export async function openUserTotp(name, done) {
  const path = query("aaa/totp", { name });
  const title = t("totp.user-title", { name });
  const status = await ask(path, {}, 20000);
  if (status.enabled) {
    form(title, [
      h("p", {}, status.since ? t("totp.user-since", { at: minute(status.since), count: status.recoveryCodesLeft }) : t("aaa.why-CODE_NO_TOKEN", { user: name })),
      status.throttledSeconds > 0 && h("p", { class: "note warn" }, t("totp.user-throttled", { seconds: status.throttledSeconds })),
      h("p", {}, t("totp.user-reset-why")),
    ], t("totp.reset"), () => send("DELETE", path, undefined).then(done), undefined);
    return;
  }
  form(title, [h("p", {}, t("totp.user-why")), field("ask-secret", "totp.own-secret", { maxlength: 200, spellcheck: "false" }, "totp.own-secret-hint")], t("totp.issue"),
    async () => {
      const issued = await send("POST", path, { secret: valueOf("ask-secret") });
      openDialog([h("h2", {}, title), secretView(issued.token), ...recoveryView(issued.recoveryCodes), closeButton()], () => {});
      await done();
    }, "ask-secret");
}
