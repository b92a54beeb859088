// Builds and updates the page without ever parsing HTML: what the node sends is always text.

export function h(tag, attributes, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (value === true) {
      element.setAttribute(name, "");
    } else if (value !== false && value !== null && value !== undefined) {
      element.setAttribute(name, String(value));
    }
  }
  element.append(...children.flat(Infinity).filter((child) => child !== null && child !== undefined && child !== false));
  return element;
}

// Makes `old` look like `fresh` and keeps what is the same, so that focus and selection survive the second.
export function morph(old, fresh) {
  if (old.nodeName !== fresh.nodeName || old.dataset?.key !== fresh.dataset?.key) {
    old.replaceWith(fresh);
    return;
  }
  if (old.nodeType === Node.TEXT_NODE) {
    if (old.data !== fresh.data) {
      old.data = fresh.data;
    }
    return;
  }
  // Another module fills this element.
  if (fresh.hasAttribute("data-slot")) {
    return;
  }
  for (const { name } of [...old.attributes]) {
    // What a person has unfolded stays so.
    const unfolded = old.nodeName === "DETAILS" && name === "open";
    if (!fresh.hasAttribute(name) && !unfolded) {
      old.removeAttribute(name);
    }
  }
  for (const { name, value } of [...fresh.attributes]) {
    if (old.getAttribute(name) !== value) {
      old.setAttribute(name, value);
    }
  }
  // After a click, a checkbox no longer follows its attribute.
  if (fresh.hasAttribute("data-select")) {
    old.checked = fresh.checked;
  }
  morphChildren(old, fresh);
}

const keyOf = (node) => node.dataset?.key;

// What has a key is found again wherever it is. Nothing that stays is moved for what comes or goes before it: moving
// takes focus and place of scrolling from an element.
function morphChildren(old, fresh) {
  const after = [...fresh.childNodes];
  const staying = new Set(after.map(keyOf));
  const known = new Map([...old.childNodes].filter(keyOf).map((one) => [keyOf(one), one]));
  let at = old.firstChild;
  const drop = () => {
    const gone = at;
    at = at.nextSibling;
    gone.remove();
  };
  for (const next of after) {
    const key = keyOf(next);
    while (at && (keyOf(at) ? !staying.has(keyOf(at)) : key)) {
      drop();
    }
    const same = key ? known.get(key) : at && !keyOf(at) ? at : null;
    known.delete(key);
    if (!same) {
      old.insertBefore(next, at);
    } else {
      if (same === at) {
        at = at.nextSibling;
      } else {
        old.insertBefore(same, at);
      }
      morph(same, next);
    }
  }
  while (at) {
    drop();
  }
}
