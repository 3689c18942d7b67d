//! Runs the scenarios on one demo: `npm run scenarios`, or `npm run scenarios -- WORDS` for those whose name has the words, or
//! others behind a `|`. Several run side by side, since each has visitors of its own and mostly waits. Those that need the house,
//! its looks or its nodes for themselves come after, one by one; those that kill nodes last.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { access } from './access.mjs';
import { account } from './account.mjs';
import { alerts } from './alerts.mjs';
import { audiences } from './audience.mjs';
import { bank } from './bank.mjs';
import { books } from './books.mjs';
import { buying } from './buying.mjs';
import { contention } from './contention.mjs';
import { dates } from './dates.mjs';
import { startDemo } from './demo.mjs';
import { desk } from './desk.mjs';
import { door } from './door.mjs';
import { evening } from './evening.mjs';
import { events } from './event.mjs';
import { extra } from './extra.mjs';
import { first } from './first.mjs';
import { gifts } from './gifts.mjs';
import { looks } from './looks.mjs';
import { messages } from './messages.mjs';
import { moving } from './moving.mjs';
import { oddBrowsers } from './odd-browsers.mjs';
import { paying } from './paying.mjs';
import { programme } from './programme.mjs';
import { plans } from './plan.mjs';
import { people } from './people.mjs';
import { queues } from './queue.mjs';
import { reached } from './reached.mjs';
import { sales } from './sales.mjs';
import { season } from './season.mjs';
import { staff } from './staff.mjs';
import { stripeAccounts } from './stripe.mjs';
import { transfer } from './transfer.mjs';
import { venues } from './venues.mjs';
import { close, open, scene } from './visitor.mjs';
import { waitlist } from './waitlist.mjs';
import { wallets } from './wallets.mjs';
import { webhooks } from './webhooks.mjs';
import { widget } from './widget.mjs';

const ONE_MS = 180_000;
const BESIDE = Number(process.env.USHER_UI_BESIDE ?? 3);
const wanted = process.argv.slice(2).join(' ').split('|');
const demo = await startDemo();
const types = { 'the types are those of the interface': () => promisify(execFile)(process.execPath, ['build/types.mjs', '--check', demo.url]) };
let [good, bad] = [0, []];

/** Plays one scenario to its end; what its visitors have open is closed then. */
async function play([name, run]) {
  const began = Date.now();
  const contexts = [];
  let timer;
  const late = new Promise((_, fail) => (timer = setTimeout(() => fail(new Error('took too long')), ONE_MS)));
  try {
    await scene.run(contexts, () => Promise.race([run(), late]));
    good += 1;
    console.log(`ok    ${name} (${((Date.now() - began) / 1000).toFixed(1)} s)`);
  } catch (error) {
    bad.push(`${name}: ${String(error).split('\n').filter((line) => line.trim()).slice(0, 4).join('\n  ')}`);
    console.log(`WRONG ${name}\n${error.stack}`);
    const page = contexts.at(-1)?.pages().at(-1);
    if (page && process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/wrong-${bad.length}.png`, fullPage: true }).catch(() => undefined);
    for (const text of page?.complaints ?? []) console.log(`      the page: ${text}`);
  }
  clearTimeout(timer);
  for (const context of contexts) await context.close().catch(() => undefined);
}

/** Plays them all, so many at a time. */
async function each(scenarios, beside) {
  const left = [...scenarios];
  await Promise.all(Array.from({ length: beside }, async () => {
    for (let next = left.shift(); next; next = left.shift()) await play(next);
  }));
}

try {
  await open();
  const scenarios = Object.entries({ ...types, ...buying(demo), ...paying(demo), ...stripeAccounts(), ...transfer(demo), ...gifts(demo), ...waitlist(demo), ...queues(demo), ...reached(demo), ...extra(demo), ...alerts(demo), ...access(demo), ...looks(demo), ...oddBrowsers(demo), ...account(demo), ...staff(demo), ...programme(demo), ...sales(demo), ...desk(demo), ...evening(demo), ...books(demo), ...bank(demo), ...messages(demo), ...audiences(demo), ...events(demo), ...dates(demo), ...venues(demo), ...plans(demo), ...people(demo), ...webhooks(demo), ...wallets(demo), ...first(demo), ...moving(demo), ...season(demo), ...door(demo), ...widget(demo), ...contention(demo) });
  const chosen = scenarios.filter(([name]) => wanted.some((words) => name.includes(words.trim())));
  await each(chosen.filter(([, run]) => !run.alone), BESIDE);
  await each(chosen.filter(([, run]) => run.alone), 1);
} finally {
  await close();
  await demo.stop();
}
console.log([`\n${good} scenarios are good, ${bad.length} are not`, ...bad].join('\n'));
process.exit(bad.length ? 1 : 0);
