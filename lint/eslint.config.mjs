import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { files: ["web/src/main/webapp/**", "**/webclient/**"], languageOptions: { globals: globals.browser } },
  { ignores: ["web/src/main/webapp/**", "**/webclient/**"], languageOptions: { globals: globals.node } },
];
