// Lists the operations, and opens them in Scalar, which the build of the web UI provides as /api-viewer.js.
// Scalar needs seconds to take in the whole document, so it gets only the group that the address names.
"use strict";

/**
 * @typedef {{ summary: string, description?: string, tags: string[] }} Operation
 * @typedef {{ name: string, description: string }} Group
 * @typedef {object} Api
 * @property {{ description: string }} info
 * @property {Group[]} tags
 * @property {Record<string, Record<string, Operation>>} paths
 * @property {Record<string, Record<string, object>>} components
 */

const INTRODUCTION =
  "Begin with the [quick start](/manual/api/quick-start) in the [manual](/manual/). " +
  "To try a request against this node, enter an API key as the **Bearer Token**, and choose **Test Request** " +
  "at an operation. Such requests are real: they change this node's data.";

const STYLE = `
  .light-mode { --scalar-color-accent: #c4203c; }
  .dark-mode { --scalar-color-accent: #ff95a3; }
  .darklight-reference { padding-top: 12px; }
  :root { --scalar-font: system-ui, sans-serif; --scalar-font-code: ui-monospace, monospace; }
  :root { --scalar-custom-header-height: 44px; }
  #back { position: sticky; top: 0; z-index: 10; padding: 0 20px; font: 14px/44px var(--scalar-font); }
  #back { background: var(--scalar-background-2); color: var(--scalar-color-2); white-space: nowrap; overflow: hidden; }
  #back a { color: var(--scalar-color-accent); }`;

/** @param {string} id */
const byId = (id) => document.getElementById(id);

/**
 * The fragment that Scalar gives a group.
 * @param {Group} group
 */
const fragmentOf = ({ name }) => `#tag/${name.toLowerCase().replaceAll(" ", "-")}`;

/** @param {Api} api */
const groupInAddress = (api) => api.tags.find((group) => `${location.hash}/`.startsWith(`${fragmentOf(group)}/`));

/**
 * @param {Api} api
 * @param {Group} group
 */
function operationsIn(api, group) {
  return Object.entries(api.paths)
    .flatMap(([path, methods]) => Object.entries(methods).map(([method, operation]) => ({ path, method, operation })))
    .filter(({ operation }) => operation.tags.includes(group.name));
}

/**
 * The document with only this group's operations, and the components that they refer to.
 * @param {Api} api
 * @param {Group} group
 * @returns {Api}
 */
function narrowTo(api, group) {
  const paths = {};
  for (const { path, method, operation } of operationsIn(api, group)) (paths[path] ??= {})[method] = operation;
  const components = { securitySchemes: api.components.securitySchemes };
  const parts = new Set([paths]);
  for (const part of parts) {
    for (const [, kind, name] of JSON.stringify(part).matchAll(/"#\/components\/(\w+)\/([^"/]+)/g)) {
      (components[kind] ??= {})[name] = api.components[kind][name];
      parts.add(components[kind][name]);
    }
  }
  return { ...api, tags: [group], paths, components };
}

/**
 * @param {string} tag
 * @param {(Node | string)[]} children
 */
function element(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

/**
 * @param {string} href
 * @param {string} text
 */
const link = (href, text) => Object.assign(element("a", text), { href });

/** @param {Api} api */
function showList(api) {
  /** @type {{ row: HTMLElement, name: string, all: string }[]} */
  const entries = [];
  const sections = api.tags.map((group) => {
    const rows = operationsIn(api, group).map(({ path, method, operation }) => {
      const verb = method.toUpperCase();
      const opener = link(`${fragmentOf(group)}/${verb}${path}`, operation.summary);
      const row = element("tr", element("td", opener), element("td", element("code", `${verb} ${path}`)));
      const name = `${operation.summary} ${verb} ${path}`.toLowerCase();
      entries.push({ row, name, all: `${name} ${group.name} ${operation.description}`.toLowerCase() });
      return row;
    });
    const heading = element("h2", link(fragmentOf(group), group.name));
    return element("section", heading, element("p", group.description), element("table", ...rows));
  });
  byId("list").append(...sections);
  byId("list").hidden = false;
  function filter() {
    const words = byId("search").value.toLowerCase().split(" ");
    const matches = (text) => words.every((word) => text.includes(word));
    // Descriptions would bury an operation that is named so.
    const field = entries.some(({ name }) => matches(name)) ? "name" : "all";
    for (const entry of entries) entry.row.hidden = !matches(entry[field]);
    for (const section of sections) section.hidden = !section.querySelector("tr:not([hidden])");
    byId("status").textContent = sections.every(({ hidden }) => hidden) ? "No operation matches." : "";
  }
  byId("search").addEventListener("input", filter);
  // Going back from the viewer loads the page again.
  byId("list").addEventListener("click", () => history.replaceState({ search: byId("search").value, scrollY }, ""));
  byId("search").value = history.state?.search ?? "";
  filter();
  scrollTo(0, history.state?.scrollY ?? 0);
}

/** @returns {Promise<Api>} */
async function loadDocument() {
  const response = await fetch("/api/v1/openapi.json");
  if (!response.ok) throw new Error(`The OpenAPI document cannot be loaded: status ${response.status}.`);
  return response.json();
}

/** @returns {Promise<boolean>} Whether Scalar is there. */
function loadViewer() {
  return new Promise((resolve) => {
    const script = document.head.appendChild(document.createElement("script"));
    script.onload = script.onerror = () => resolve("Scalar" in window);
    script.src = "/api-viewer.js";
  });
}

/** @param {Api} api */
function showViewer(api) {
  const group = groupInAddress(api);
  const content = group ? narrowTo(api, group) : api;
  content.info.description = `${INTRODUCTION}\n\n${content.info.description}`;
  for (const id of ["plain", "plain-style"]) byId(id).remove();
  byId("back").hidden = false;
  if (group) byId("back").append(" · This page searches one group");
  scrollTo(0, 0);
  addEventListener("hashchange", () => {
    const isOtherGroup = group && (groupInAddress(api) ?? group) !== group;
    if (!location.hash || isOtherGroup) location.reload();
  });
  window.Scalar.createApiReference("#viewer", {
    content,
    slug: "usher",
    servers: [{ url: location.origin }],
    authentication: { preferredSecurityScheme: "apiKey" },
    // The API key must not outlive the page.
    persistAuth: false,
    documentDownloadType: "json",
    customCss: STYLE,
    // Each of these would load something from Scalar's servers, or send the document or requests there.
    proxyUrl: "",
    telemetry: false,
    withDefaultFonts: false,
    agent: { disabled: true },
    mcp: { disabled: true },
    showDeveloperTools: "never",
    hideClientButton: true,
  });
}

async function start() {
  const early = location.hash ? loadViewer() : undefined;
  const api = await loadDocument();
  if (await early) return showViewer(api);
  showList(api);
  if (!(await (early ?? loadViewer()))) {
    throw new Error("The viewer cannot be loaded. It is missing if the web UI was not built into this program.");
  }
  if (!location.hash) await new Promise((chosen) => addEventListener("hashchange", chosen, { once: true }));
  showViewer(api);
}

start().catch((error) => {
  if (!byId("status")) throw error;
  byId("status").textContent = error.message;
});
