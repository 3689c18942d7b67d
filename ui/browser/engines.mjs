//! `npm run engines`: one purchase in Firefox and one in WebKit, on a demo of one node.
import { api, PORT, showtimeLike, startDemo } from './demo.mjs';
import { needPrograms } from './needs.mjs';
import { reportSkipped, Skipped } from './skipped.mjs';
import { soldOut } from './waitlist.mjs';
import { ENGINES, withBrowser } from './webdriver.mjs';

async function buy(demo, page) {
  const { id } = await showtimeLike(demo, 'Theater am Ufer');
  await page.goto(`${demo.url}/s/${id}`);
  await page.find('.pick[data-status=live]');
  await page.press('Find best');
  await page.press('Add to basket');
  // The form stops moving once the price and the ways to pay are there.
  await page.find('button', 'Pay');
  await page.type('input[type=email]', 'ada@example.org');
  await page.type('input[autocomplete=name]', 'Ada Lovelace');
  await page.press('Pay');
  await page.type('input[name=number]', '4242424242424242');
  await page.press('Pay');
  await page.find('h1[data-state=paid]');
  await page.find('[data-ticket] .code img');
}

/** Two parts of this page load the same texts at once, which WebKit gets wrong without `build/awaited-texts.ts`. */
async function openWaitlistEntry(demo, page) {
  const { showtimes } = await soldOut(demo);
  const buyer = { name: 'Ada', email: 'ada@example.org' };
  const entry = await api(demo, 'POST', `/api/v1/showtimes/${showtimes[0].id}/waitlist`, { quantity: 1, buyer });
  await page.goto(`${demo.url}/w/${entry.id}#${entry.token}`);
  await page.find('main *', 'Get an offer by text message too');
}

async function visit(demo, page) {
  try {
    await buy(demo, page);
    await openWaitlistEntry(demo, page);
  } catch (error) {
    console.log(await page.evaluate(() => `${location.href} shows:\n${document.body.innerText}`).catch(String));
    throw error;
  }
}

// The browsers do not get the terminal's signals, and are ended on exit.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
let demo;
for (const [index, [name, engine]] of Object.entries(ENGINES).entries()) {
  try {
    needPrograms(...engine.programs);
    demo ??= await startDemo(PORT, 1);
    const began = Date.now();
    await withBrowser(engine, PORT + 72 + index * 3, (page) => visit(demo, page));
    console.log(`ok    a purchase in ${name} (${((Date.now() - began) / 1000).toFixed(1)} s)`);
  } catch (error) {
    if (error instanceof Skipped) {
      reportSkipped(`the purchase in ${name}`, error.message);
      continue;
    }
    console.log(`WRONG a purchase in ${name}\n${error.stack}`);
    process.exitCode = 1;
  }
}
await demo?.stop();
