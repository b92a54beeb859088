// Writes a tree as YAML in the manner of the node. Every text is in quotation marks, so that it stays a text.

// The node sends a number that a browser would change as { "#": "1.0" }.
export const exactNumber = (value) => /^-?\d[\d.E-]*$/.test(value?.["#"]) && Object.keys(value).length === 1 ? value["#"] : undefined;

export const isMap = (value) => typeof value === "object" && value !== null && !Array.isArray(value) && !exactNumber(value);

// JSON leaves some characters as they are that YAML refuses, or takes for the end of a line.
function quoted(text) {
  return JSON.stringify(text).replace(/[\x7f-\xa0\u2028\u2029\ufeff\ufffe\uffff]|[\u{10000}-\u{10ffff}]/gu,
    (one) => `\\U${one.codePointAt(0).toString(16).padStart(8, "0")}`);
}

const entries = (map) => Object.entries(map).filter(([, value]) => value !== undefined);
const isBlock = (value) => Array.isArray(value) ? value.length > 0 : isMap(value) && entries(value).length > 0;

function lines(value) {
  if (!isBlock(value)) {
    return [typeof value === "string" ? quoted(value) : exactNumber(value) ?? JSON.stringify(value)];
  }
  if (Array.isArray(value)) {
    return value.flatMap((one) => lines(one).map((line, i) => (i ? "  " : "- ") + line));
  }
  return entries(value).flatMap(([key, one]) => {
    const name = /^[A-Za-z][\w.-]*$/.test(key) ? key : quoted(key);
    return isBlock(one) ? [`${name}:`, ...lines(one).map((line) => `  ${line}`)] : `${name}: ${lines(one)[0]}`;
  });
}

export const asYaml = (tree) => `${lines(tree).join("\n")}\n`;
