// Configures Scalar, which the build of the web UI provides as /api-viewer.js. Without it the plain page stays.
"use strict";

const INTRODUCTION =
  "Begin with the [quick start](/manual/api/quick-start) in the [manual](/manual/). " +
  "To try a request against this node, enter an API key as the **Bearer Token**, and choose **Test Request** " +
  "at an operation. Such requests are real: they change this node's data.";

const STYLE = `
  .light-mode { --scalar-color-accent: #c4203c; }
  .dark-mode { --scalar-color-accent: #ff95a3; }
  .darklight-reference { padding-top: 12px; }
  :root { --scalar-font: system-ui, sans-serif; --scalar-font-code: ui-monospace, monospace; }`;

async function showViewer() {
  const response = await fetch("/api/v1/openapi.json");
  if (!response.ok) throw new Error(`The OpenAPI document cannot be loaded: status ${response.status}`);
  const content = await response.json();
  content.info.description = `${INTRODUCTION}\n\n${content.info.description}`;
  for (const id of ["plain", "plain-style"]) document.getElementById(id).remove();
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

if (window.Scalar) showViewer();
