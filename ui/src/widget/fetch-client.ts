//! Takes the place of `openapi-fetch` in the widget's script, where that would add 2 KB. It has only what the
//! widget needs: JSON, path parameters, plain query parameters and a hook before each request.

type Options = {
  params?: { path?: Record<string, string>; query?: Record<string, string | number | undefined> };
  headers?: Record<string, string>;
  body?: unknown;
};
type Middleware = { onRequest: (context: { request: Request }) => Request };

export default function createClient(settings: { baseUrl: string; fetch: (request: Request) => Promise<Response> }) {
  const middlewares: Middleware[] = [];
  const send =
    (method: string) =>
    async (path: string, { params, headers, body }: Options = {}) => {
      const filled = path.replace(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(params?.path?.[name] ?? ''));
      const url = new URL(settings.baseUrl + filled);
      for (const [name, value] of Object.entries(params?.query ?? {}))
        if (value !== undefined) url.searchParams.set(name, String(value));
      let request = new Request(url, {
        method,
        headers: body ? { 'Content-Type': 'application/json', ...headers } : { ...headers },
        body: body ? JSON.stringify(body) : null,
      });
      for (const { onRequest } of middlewares) request = onRequest({ request });
      const response = await settings.fetch(request);
      // A proxy's error page is not JSON.
      if (!response.ok) return { error: (await response.json().catch(() => undefined)) as unknown, response };
      return { data: (await response.json()) as unknown, response };
    };
  return {
    GET: send('GET'),
    POST: send('POST'),
    PATCH: send('PATCH'),
    DELETE: send('DELETE'),
    use: (middleware: Middleware) => middlewares.push(middleware),
  };
}
