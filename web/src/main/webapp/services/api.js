// The types and routes of /api/v1/services.

/**
 * @typedef {{ node: string, state: string, detail: string }} NodeState
 * @typedef {object} Service
 * @property {string} name
 * @property {string} state
 * @property {boolean} enabled
 * @property {boolean} managed false if the service runs from a properties file
 * @property {string | null} instance
 * @property {string | null} process its name among the services of that instance
 * @property {string[]} addresses
 * @property {boolean} addressRequired
 * @property {string[]} instances
 * @property {NodeState[]} nodes
 * @property {boolean} authority
 * @property {string | null} certificateExpires
 * @typedef {{ service: Service, changed: boolean, changes: string[], warnings: string[], nextSteps: string[] }} Change
 * @typedef {{ node: string, passed: boolean, detail: string }} TestResult
 * @typedef {object} Setting
 * @property {string} key
 * @property {string} section
 * @property {string} sectionLabel
 * @property {string} label
 * @property {string} type
 * @property {string[]} choices
 * @property {string} defaultValue
 * @property {string | null} value always null for secrets and files
 * @property {boolean} set
 * @property {boolean} required
 * @property {boolean} privileged
 * @typedef {{ service: string, version: string, managed: boolean, fields: Setting[] }} Settings
 */

/**
 * @param {string} service
 * @param {string} [resource]
 */
export const pathOf = (service, resource) => `services/${encodeURIComponent(service)}${resource ? `/${resource}` : ""}`;
