// Why somebody was refused, in the reader's language.

import { bytes, has, minute, t } from "../page/text.js";

function filled(kind, reason, values) {
  const key = `aaa.${kind}-${reason.code}`;
  const told = Object.fromEntries(Object.entries(reason.values).map(([name, value]) => [name, name === "at" ? minute(value) : value]));
  if (reason.code === "VOLUME_QUOTA") {
    told.found = bytes(Number(told.found));
  }
  return has(key) ? t(key, { ...told, ...values }) : t(`aaa.${kind}-OTHER`, { text: reason.text, ...values });
}

// Why, in a few words; the whole sentence names the user.
export const inShort = (reason) => filled("short", reason, {});
export const inWords = (login) => filled("why", login.reason, { user: login.user, device: login.device });
