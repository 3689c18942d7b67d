//! A theatre's own website, for the widget's scenarios: on another site than the demo, with a strict content security policy and a
//! style sheet that would ruin anything it reaches.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { api, PORT } from './demo.mjs';

const SITE_PORT = PORT + 70;
/** Chromium takes every name below `localhost` for this machine. */
export const originOf = (name) => `http://${name}.localhost:${SITE_PORT}`;

const STYLES = `html { font-size: 62.5%; }
body { margin: 0 auto; max-width: 112rem; padding: 1.6rem; background: #f3efe6; color: #432; font: italic 2rem/2 Georgia, serif; letter-spacing: 0.1em; }
main * { text-transform: uppercase !important; --ink: lime; --accent-light: lime; }
h2, p, li, button, canvas, .button, .row { color: #a04; border: 0.3rem dotted; }`;

const pages = [];
let started;

function policyFor(urls) {
  const nodes = urls.flatMap((url) => [url, url.replace('http', 'ws')]).join(' ');
  return `default-src 'none'; style-src 'self'; script-src ${urls.join(' ')}; connect-src ${nodes} http://*.localhost:${SITE_PORT}; require-trusted-types-for 'script'`;
}

async function start(demo) {
  const server = createServer(({ url, headers }, response) => {
    if (url === '/site.css') return response.writeHead(200, { 'content-type': 'text/css' }).end(STYLES);
    if (url === '/cookie') return response.writeHead(200, { 'content-type': 'text/plain', 'set-cookie': 'seen=yes; SameSite=None; Secure', 'access-control-allow-origin': headers.origin ?? '*', 'access-control-allow-credentials': 'true' }).end(headers.cookie ?? 'none');
    const [number, query] = url.slice(1).split('?');
    const page = pages[Number(number)];
    return response.writeHead(page ? 200 : 404, { 'content-type': 'text/html; charset=utf-8', ...(query === 'no-policy' ? {} : { 'content-security-policy': policyFor([...new Set([...demo.currentUrls(), demo.url])]) }) }).end(page);
  });
  await once(server.listen(SITE_PORT, '127.0.0.1').unref(), 'listening');
  const { items: [{ id }] } = await api(demo, 'GET', '/api/v1/organizations');
  await api(demo, 'PUT', `/api/v1/organizations/${id}/sites`, { origins: [originOf('theatre')] });
}

/** The address of a new page with this code in it. Only the site `theatre` is listed, by the demo's first organization. */
export async function pageWith(demo, code, { site = 'theatre', lang = 'en' } = {}) {
  await (started ??= start(demo));
  const head = '<meta name="viewport" content="width=device-width"><title>Our theatre</title><link rel="stylesheet" href="/site.css">';
  const number = pages.push(`<!doctype html><html lang="${lang}"><head>${head}</head><body><main><h1>Our theatre</h1>${code}<p class="small dim">See you there</p></main></body></html>`) - 1;
  return `${originOf(site)}/${number}`;
}
