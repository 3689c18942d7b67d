//! Drives the system's Firefox and WebKit over WebDriver. Playwright only works with its own builds of them.
import { spawn } from 'node:child_process';
import { until } from './demo.mjs';
import { onPath } from './needs.mjs';

/** Long enough for a browser to start beside a compiler. */
const PATIENCE_MS = 120_000;

const firefox = onPath('firefox-esr') ? 'firefox-esr' : 'firefox';

/** These keep Firefox from contacting anything but the demo. */
const prefs = {
  'app.normandy.enabled': false,
  'app.update.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.dns.disabled': true,
  'network.manage-offline-status': false,
  'network.proxy.type': 0,
  'toolkit.telemetry.enabled': false,
};

export const ENGINES = {
  Firefox: {
    programs: [firefox, 'geckodriver'],
    command: (port) => [
      'geckodriver',
      `--port=${port}`,
      `--marionette-port=${port + 1}`,
      `--websocket-port=${port + 2}`,
    ],
    capabilities: { 'moz:firefoxOptions': { binary: onPath(firefox), args: ['-headless'], prefs } },
  },
  WebKit: {
    programs: ['WebKitWebDriver', 'xvfb-run', 'xauth'],
    command: (port) => ['xvfb-run', '-a', '-s', '-screen 0 1400x1000x24', 'WebKitWebDriver', `--port=${port}`],
    // Without the first, WebKit takes a machine without a route for offline.
    env: { GIO_USE_NETWORK_MONITOR: 'base', WEBKIT_DISABLE_COMPOSITING_MODE: '1', NO_AT_BRIDGE: '1' },
  },
};

async function call(method, url, body) {
  const headers = { 'content-type': 'application/json' };
  const signal = AbortSignal.timeout(PATIENCE_MS);
  const response = await fetch(url, { method, headers, body: JSON.stringify(body), signal });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`${url}: ${value.error}: ${value.message}`);
  return value;
}

/** In the browser: the element, once it is enabled, uncovered and where it was at the last look. */
function readyElement(selector, text) {
  const element = [...document.querySelectorAll(selector)].find(
    (each) => each.getClientRects().length && each.textContent.trim().startsWith(text),
  );
  if (!element || element.matches(':disabled, [aria-disabled=true]')) return null;
  element.scrollIntoView({ block: 'center', behavior: 'instant' });
  const { x, y, width, height } = element.getBoundingClientRect();
  const isStill = element.lastPlace === `${x} ${y}`;
  element.lastPlace = `${x} ${y}`;
  return isStill && element.contains(document.elementFromPoint(x + width / 2, y + height / 2)) ? element : null;
}

function pageOf(session) {
  const post = (path, body = {}) => call('POST', session + path, body);
  const evaluate = (run, ...args) => post('/execute/sync', { script: `return (${run})(...arguments)`, args });
  async function find(selector, text = '') {
    const found = await until(`${selector} ${text}`, () => evaluate(readyElement, selector, text), PATIENCE_MS);
    return `/element/${Object.values(found)[0]}`;
  }
  return {
    evaluate,
    find,
    goto: (url) => post('/url', { url }),
    press: async (text) => post(`${await find('button', text)}/click`),
    type: async (selector, text) => post(`${await find(selector)}/value`, { text }),
  };
}

/** Starts a browser on three ports from `port`, calls `use` with its page, and ends it. */
export async function withBrowser({ command, capabilities, env }, port, use) {
  const [program, ...args] = command(port);
  // In a process group of its own, so that the browser and its display end with it.
  const driver = spawn(program, args, {
    env: { ...process.env, LC_ALL: 'C.UTF-8', LANGUAGE: 'en', ...env },
    stdio: 'ignore',
    detached: true,
  });
  const stop = () => driver.exitCode === null && driver.signalCode === null && process.kill(-driver.pid);
  process.once('exit', stop);
  const base = `http://127.0.0.1:${port}`;
  let session;
  try {
    await until(`${program} answers`, () => call('GET', `${base}/status`), PATIENCE_MS);
    const alwaysMatch = { pageLoadStrategy: 'none', ...capabilities };
    session = `${base}/session/${(await call('POST', `${base}/session`, { capabilities: { alwaysMatch } })).sessionId}`;
    await call('POST', `${session}/window/rect`, { width: 1280, height: 900 });
    await use(pageOf(session));
  } finally {
    if (session) await call('DELETE', session).catch(() => undefined);
    process.off('exit', stop);
    stop();
  }
}
