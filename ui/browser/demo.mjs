//! A demo with its payment company, for the scenarios: started from the binary, told its addresses, ended.
//! Also what staff do through the interface, so that a scenario finds the house that it needs.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { DemoProcesses } from './demo-process.mjs';
import { Skipped } from './skipped.mjs';

export const PORT = Number(process.env.USHER_UI_PORT ?? 9380);
export const BINARY = process.env.USHER_BIN ?? new URL('../../target/debug/usher', import.meta.url).pathname;
// An unoptimised program needs half a minute, and longer where others keep the cores busy.
const STARTED_WITHIN_MS = 480_000;

/** Takes from a line of a demo's output what it says of itself; whether it is ready. */
function learn(demo, line) {
  const node = /^node \d+\s+(\S+)\s+pid (\d+)/.exec(line);
  if (node) {
    demo.urls.push(node[1]);
    demo.pids.push(Number(node[2]));
  }
  if (!demo.key) demo.key = /API key\s+(usk_\S+)/.exec(line)?.[1] ?? '';
  const clerk = /^staff\s+\S+\s+(\S+), password (\S+)/.exec(line);
  if (clerk) demo.clerk = { email: clerk[1], password: clerk[2] };
  demo.folder ||= /^folder\s+(\S+)/.exec(line)?.[1] ?? '';
  return line.startsWith('Ready');
}

/** A demo that runs already, with its output in the file `USHER_DEMO`; its pages may be those of `npm run dev`, at `USHER_PAGES`. */
function running() {
  const demo = { urls: [], pids: [], key: '', clerk: {}, folder: '', stop: async () => undefined };
  for (const line of readFileSync(process.env.USHER_DEMO, 'utf8').split('\n')) learn(demo, line);
  demo.url = process.env.USHER_PAGES ?? demo.urls[0];
  demo.currentUrls = () => demo.urls;
  demo.growTo = async () => undefined;
  demo.kill = demo.fourth = () => {
    throw new Skipped('it stops or adds nodes, and the demo in USHER_DEMO is not its own');
  };
  return demo;
}

function hasEnded(pid) {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return error.code === 'ESRCH';
  }
}

/** Starts a demo in a temporary folder. With `USHER_DEMO_TEMPLATE`, that is a copy of a seeded one, whose port it keeps. */
export async function startDemo(port = PORT, nodes = 3) {
  if (process.env.USHER_DEMO) return running();
  const processes = new DemoProcesses();
  if (process.env.USHER_DEMO_TEMPLATE) port = processes.copy(process.env.USHER_DEMO_TEMPLATE);
  const demo = { url: `http://127.0.0.1:${port}`, urls: [], pids: [], key: '', clerk: {}, folder: '', port };
  demo.currentUrls = () => demo.urls;
  demo.stop = () => processes.stop();
  /** Stops the demo and resumes it with so many nodes, unless it has them. */
  demo.growTo = async (count) => {
    if (demo.urls.length >= count) return;
    await processes.stop();
    [demo.urls, demo.pids] = [[], []];
    const child = processes.start(BINARY, ['demo', '--port', String(port), '--nodes', String(count), '--data', processes.folder], ['ignore', 'pipe', 'inherit']);
    const late = setTimeout(() => child.kill('SIGINT'), STARTED_WITHIN_MS);
    await new Promise((ready, fail) => {
      child.on('exit', (code) => fail(new Error(`the demo ended with ${code}`)));
      createInterface({ input: child.stdout }).on('line', (line) => learn(demo, line) && ready());
    }).finally(() => clearTimeout(late));
    for (const node of demo.urls) {
      await until(`the search index of ${node} has caught up`, () => api(demo, 'GET', '/api/v1/search?limit=1&consistency=linearizable', undefined, { node }), STARTED_WITHIN_MS);
    }
  };
  await demo.growTo(nodes);
  /** Kills a node like a power cut; what is asked meanwhile is asked of another. */
  demo.kill = (at) => {
    process.kill(demo.pids[at], 'SIGKILL');
    demo.url = demo.urls.find((url) => url !== demo.urls[at]);
  };
  /** Starts a node that was killed, as the demo says that one does, and waits until it serves. */
  const start = (number) => processes.start(BINARY, ['node', '--config', `${demo.folder}/node-${number}/config.toml`], 'ignore').pid;
  demo.restart = async (at) => {
    // Until the killed process has ended, it keeps its ports and the lock on its folder.
    await until(`node ${at + 1} has ended`, () => hasEnded(demo.pids[at]));
    demo.pids[at] = start(at + 1);
    await until(`node ${at + 1} is back`, async () => (await fetch(`${demo.urls[at]}/readyz`)).ok, 30_000);
  };
  /** Starts a fourth node, which is in no cluster yet; answers where its peers find it. */
  demo.fourth = async () => {
    const third = readFileSync(`${demo.folder}/node-3/config.toml`, 'utf8');
    const portOf = (section) => Number(new RegExp(`\\[${section}\\]\\s+listen = "127.0.0.1:(\\d+)"`).exec(third)[1]);
    const [http, peers] = [portOf('http'), portOf('peers')];
    const moved = (text, from) => text.replace(`"127.0.0.1:${from}"`, `"127.0.0.1:${from + 40}"`);
    mkdirSync(`${demo.folder}/node-4`);
    writeFileSync(`${demo.folder}/node-4/config.toml`, moved(moved(third.replaceAll('node-3', 'node-4'), http), peers));
    start(4);
    await until('the fourth node answers', async () => (await fetch(`http://127.0.0.1:${http + 40}/healthz`)).ok, 30_000);
    return `127.0.0.1:${peers + 40}`;
  };
  return demo;
}

/** Has a page work as the demo's clerk, or as somebody else who has an account. One session does for all who are the same. */
export async function signIn(demo, page, who = demo.clerk) {
  who.cookie ??= fetch(`${demo.url}/api/v1/sessions`, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(who) }).then((answer) => {
    const [name, value] = /^([^=]+)=([^;]+)/.exec(answer.headers.get('set-cookie') ?? '')?.slice(1) ?? [];
    if (!value) throw new Error(`${who.email} cannot sign in: ${answer.status}`);
    return { name, value, httpOnly: true, sameSite: 'Lax' };
  });
  await page.context().addCookies([{ ...(await who.cookie), url: demo.url }]);
}

/** Asks the interface as staff; throws with the problem if it refuses. */
export async function api(demo, method, path, body, headers = {}) {
  const response = await fetch((headers.node ?? demo.url) + path, { method, headers: { authorization: `Bearer ${demo.key}`, 'content-type': 'application/json', ...headers.more }, body: body && JSON.stringify(body) });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
  return text ? JSON.parse(text) : undefined;
}

/** All letters that were written, the oldest first. With `to`, the node only renders those whose address contains it. */
export async function letters(demo, to = '') {
  const filter = to && `&to=${encodeURIComponent(to)}`;
  const all = [];
  for (let next = ''; next !== undefined;) {
    const { items, next_cursor: cursor } = await api(demo, 'GET', `/api/v1/mails?limit=100&consistency=linearizable${filter}${next}`);
    all.push(...items);
    next = cursor ? `&cursor=${cursor}` : undefined;
  }
  return all;
}
/** Where the newest letter to an address leads. */
export async function linkTo(demo, email) {
  return /\/account\S*#usl_\S+/.exec((await letters(demo, email)).findLast((mail) => mail.to === email).text)[0];
}

/** A showtime of the first organization, like one that is on sale, with what a scenario needs changed. */
export async function showtimeLike(demo, venue, change = {}) {
  const found = await api(demo, 'GET', '/api/v1/search?limit=100');
  // Tonight's play comes first, but it is in the studio and has one price, and scenarios need the main house.
  const events = found.items.filter((e) => e.title.map(({ text }) => text).join('') !== 'Lügen für Anfänger');
  const hit = events.flatMap((e) => e.showtimes.map((s) => ({ ...s, event: e.id, organization: e.organization }))).find((s) => s.venue_name === venue && s.state === 'on_sale');
  if (!hit) throw new Error(`nothing is on sale at ${venue}`);
  const of = await api(demo, 'GET', `/api/v1/showtimes/${hit.id}`);
  const starts = new Date(Date.now() + 40 * 86_400_000).toISOString();
  const { plan, price_tiers, fees, taxes, zone } = of;
  return api(demo, 'POST', `/api/v1/events/${hit.event}/showtimes`, { plan, price_tiers, ...(fees ? { fees } : {}), ...(taxes ? { taxes } : {}), zone, starts_at: starts, state: 'on_sale', ...change });
}

/** A plain house of so many seats in rows of 200, on sale. */
export async function houseOf(demo, seats) {
  const venue = await api(demo, 'POST', '/api/v1/venues', { name: `House of ${seats}`, address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' });
  const rows = Array.from({ length: seats / 200 }, (_, row) => ({
    row_number: String(row + 1), position: { x: 0, y: row * 25 },
    seats: Array.from({ length: 200 }, (_, i) => ({ seat_guid: `r${row}s${i}`, seat_number: String(i + 1), category: 'All', position: { x: i * 20, y: 0 } })),
  }));
  const plan = await api(demo, 'POST', `/api/v1/venues/${venue.id}/plans`, {
    name: 'House', size: { width: 4_000, height: rows.length * 25 + 100 }, categories: [{ name: 'All', color: '#1878CC' }],
    zones: [{ name: 'House', zone_id: 'H', position: { x: 0, y: 100 }, areas: [], rows }],
  });
  const event = await api(demo, 'POST', '/api/v1/events', { title: `House of ${seats}` });
  const price_tiers = [{ id: 'all', name: 'All', price: { amount: 4_500, currency: 'EUR' }, categories: ['All'] }];
  const body = { plan: plan.id, starts_at: '2099-01-01T19:00:00Z', zone: 'Europe/Vienna', price_tiers, state: 'on_sale', hold_ttl_seconds: 60 };
  const showtime = await api(demo, 'POST', `/api/v1/events/${event.id}/showtimes`, body);
  await api(demo, 'PATCH', `/api/v1/events/${event.id}`, { state: 'published' });
  return showtime.id;
}

/** Waits until something holds; fails after a while with what it was. */
export async function until(what, holds, ms = 15_000) {
  const end = Date.now() + ms;
  let last;
  for (;;) {
    try {
      last = await holds();
      if (last) return last;
    } catch (error) {
      last = error;
    }
    if (Date.now() > end) throw new Error(`${what}: not within ${ms} ms (${last})`);
    await new Promise((go) => setTimeout(go, 100));
  }
}
