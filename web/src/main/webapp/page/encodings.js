// The encodings that a user can choose, and the text of files that the console reads itself.

import { Refusal } from "./node.js";
import { t } from "./text.js";

export const ENCODINGS = ["UTF-8", "GB18030", "Big5", "EUC-KR", "Shift_JIS", "EUC-JP", "windows-1252"];

/** @type {Record<string, string>} The node reads these as their Windows supersets. */
const BY_LANGUAGE = { "zh-CN": "GB18030", "zh-TW": "Big5", ko: "EUC-KR", ja: "Shift_JIS" };

/** Returns the encoding in which Excel saves CSV in the console's language. */
export const legacyEncoding = () => BY_LANGUAGE[document.documentElement.lang] ?? "windows-1252";

/** @param {unknown} failure */
export const isEncodingMismatch = (failure) => failure instanceof Refusal && failure.problem.code === "ENCODING_MISMATCH";

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark.
 * @param {File} file
 * @param {{ fatal: boolean }} options not fatal if the text around PEM blocks or a signature does not matter
 */
export async function fileText(file, options) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.slice(0, 2).join()] ?? "utf-8";
  try {
    return new TextDecoder(encoding, options).decode(bytes);
  } catch {
    throw new Refusal({ detail: t("file.not-unicode", { name: file.name }), next: null });
  }
}
