// The rows of a list that the server searches, sorts and pages.

import { attempt, get } from "./listing.js";
import { parameter, setParameters } from "./urlstate.js";

/**
 * @typedef {Record<string, any>} Row an object of the REST API
 * @typedef {{ rows: Row[], total?: number, next?: string }} Page
 * @typedef {(request: Record<string, string>) => Promise<Page>} Loader gets `text`, `sort`, `after`, `limit` and the filters
 */

const PAGE_SIZE = 50;
const MAX_PAGE_SIZE = 500;

/**
 * @param {string} route its last segment is also the field of the response that holds the rows
 * @returns {Loader}
 */
export const fromRoute = (route) => async (request) => {
  const page = await get(route, request);
  return { ...page, rows: page[route.replace(/.*\//, "")] };
};

export class PagedRows {
  /** @type {Row[]} */
  rows = [];
  /** @type {Row} The latest response. */
  page = {};
  /** @type {Record<string, string>} The criteria of the rows. */
  #shown = {};
  #requests = 0;

  /**
   * @param {Loader} load
   * @param {object} [options]
   * @param {string} [options.text] the URL parameter of the search
   * @param {string[]} [options.filters] further URL parameters
   * @param {Record<string, string>} [options.sort] the route's name for each heading that it can sort by
   * @param {string} [options.order] the route's default order
   */
  constructor(load, { text = "find", filters = [], sort = {}, order = Object.values(sort)[0] ?? "" } = {}) {
    this.load = load;
    this.text = text;
    this.filters = filters;
    this.columns = sort;
    this.defaultOrder = order;
  }

  /** @returns {Record<string, string>} */
  criteria() {
    const sort = parameter("sort");
    return {
      ...this.filter(),
      sort: Object.values(this.columns).includes(sort.replace(/^-/, "")) ? sort : this.defaultOrder,
    };
  }

  /**
   * Returns the criteria without the order.
   * @returns {Record<string, string>}
   */
  filter() {
    return { ...Object.fromEntries(this.filters.map((name) => [name, parameter(name)])), text: parameter(this.text) };
  }

  #isCurrent() {
    return JSON.stringify(this.criteria()) === JSON.stringify(this.#shown);
  }

  /** Reads from the start, and as far as the user has paged. */
  read() {
    return this.#request("", this.#isCurrent() ? Math.min(MAX_PAGE_SIZE, Math.max(PAGE_SIZE, this.rows.length)) : PAGE_SIZE);
  }

  more() {
    return this.#request(this.#isCurrent() ? this.page.next : "", PAGE_SIZE);
  }

  /**
   * Only the answer to the latest request counts.
   * @param {string} after
   * @param {number} limit
   */
  async #request(after, limit) {
    const own = ++this.#requests;
    const criteria = this.criteria();
    const page = await this.load({ ...criteria, after, limit: String(limit) });
    if (own === this.#requests) {
      this.rows = after ? [...this.rows, ...page.rows] : page.rows;
      this.page = page;
      this.#shown = criteria;
    }
  }

  /** Returns the order of the rows. */
  current() {
    const { sort = "" } = this.#shown;
    return { column: Object.keys(this.columns).find((key) => this.columns[key] === sort.replace(/^-/, "")) ?? "", descending: sort.startsWith("-") };
  }

  /** @param {string} column */
  toggle(column) {
    const name = this.columns[column];
    setParameters({ sort: this.#shown.sort === name ? `-${name}` : name });
    attempt(() => this.read());
  }
}
