//! Connects the pages of `npm run dev` to a demo. A node only lets buyers return from paying to its own address, so the
//! proxy gives it that one, serves the demo's payment page too, and turns the way back into its own address again.
import { once } from 'node:events';
import http, { type IncomingMessage, type ServerResponse } from 'node:http';
import https from 'node:https';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import type { Plugin } from 'vite';

const PAYMENT_PAGE = /http:\/\/[^/"]+(?=\/pay\/pi_)/g;
/** Without `usher-nodes`, which would lead the pages past the proxy. */
const SETTINGS = /<meta name="usher-(house|payment|sms|push|closed|no-mail)"[^>]*>/g;

const hasType = ({ headers }: IncomingMessage, type: string) => headers['content-type']?.startsWith(type);

export function devProxy(url: string): Plugin {
  const node = new URL(url).origin;
  /** Known from the first order that names its payment page. */
  let provider: string | undefined;

  async function forward(target: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const pages = `http://${request.headers.host}`;
    let body = await buffer(request);
    if (hasType(request, 'application/json')) {
      body = Buffer.from(String(body).replace(`"return_url":"${pages}`, `"return_url":"${node}`));
    }
    const headers = { ...request.headers, host: new URL(target).host, 'accept-encoding': 'identity' };
    if (headers.origin === pages) headers.origin = target;
    if (headers['content-length']) headers['content-length'] = String(body.length);
    const client = target.startsWith('https:') ? https : http;
    const sent = client.request(target + request.url, { method: request.method, headers }).end(body);
    const [answer] = (await once(sent, 'response')) as [IncomingMessage];

    const toPages = (text: string) => text.replaceAll(node, pages).replaceAll(target, pages);
    if (answer.headers.location) answer.headers.location = toPages(answer.headers.location);
    delete answer.headers['content-length'];
    response.writeHead(answer.statusCode ?? 502, answer.headers);
    if (target === provider) {
      response.end(toPages(String(await buffer(answer))));
    } else if (hasType(answer, 'application/json')) {
      const text = String(await buffer(answer));
      provider = text.match(PAYMENT_PAGE)?.[0] ?? provider;
      response.end(text.replace(PAYMENT_PAGE, pages));
    } else {
      await pipeline(answer, response);
    }
  }

  // Vite's own proxy takes the sockets and whatever needs no rewriting.
  const plain = { target: node, ws: true, changeOrigin: true, headers: { origin: node } };
  return {
    name: 'dev-proxy',
    apply: 'serve',
    config: () => ({ server: { proxy: { '^/(api|images|docs|manual|readyz|healthz|widget[./])': plain } } }),
    configureServer({ middlewares }) {
      middlewares.use((request, response, next) => {
        const target = request.url?.startsWith('/api/') ? node : request.url?.startsWith('/pay/') && provider;
        if (target) forward(target, request, response).catch(() => response.destroy());
        else next();
      });
    },
    async transformIndexHtml(html) {
      // The gallery of components works without a demo.
      const page = await fetch(`${node}/help`).catch(() => undefined);
      return html.replace('<!--head-->', (await page?.text())?.match(SETTINGS)?.join('') ?? '');
    },
  };
}
