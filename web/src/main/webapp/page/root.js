// Where the console begins, for pages in folders too.

export const ROOT = new URL("..", import.meta.url).pathname;

// This page's file below the root, without .html.
export const PAGE = location.pathname.slice(ROOT.length).replace(/\.html$/, "") || "index";

export function query(path, values) {
  const written = new URLSearchParams(Object.entries(values).filter(([, value]) => value !== "" && value !== undefined));
  return written.size ? `${path}?${written}` : path;
}
