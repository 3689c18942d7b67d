// One check over all staff pages: layout in two languages and sizes, and what each role is offered.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { signIn, until } from './demo.mjs';
import { layoutFlaws, nextFrames, watch } from './flaws.mjs';
import { longContent } from './long-content.mjs';
import { onThreeNodes } from './nodes.mjs';
import { DESK, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

/** A tablet gets the larger type and controls that are meant for fingers. */
const SIZES = {
  desktop: { width: 1440, height: 900, density: 'compact' },
  tablet: { width: 1024, height: 768, density: 'comfortable' },
};
const ENTRIES = { owner: 12, staff: 12, box_office: 6, accountant: 3, scanner: 1 };
const FOR_OPERATORS = ['services', 'health'];

/** Read from the source, so that a new page is checked without being listed here. */
function allAddresses({
  venue,
  plan,
  event,
  showtime,
  later,
  soldOut,
  voucher,
  closedTill,
  till,
  order,
  gift,
  customer,
  subscription,
  seasonOrder,
  extra,
  linesOrder,
  scheme,
}) {
  const source = readFileSync(new URL('../src/admin/shared/navigation/places.ts', import.meta.url), 'utf8');
  const pages = [...source.matchAll(/^ {2}'?([\w/-]*)'?: \{\s+under/gm)].map(([, page]) => page);
  assert.equal(pages.length, source.match(/ for: \[/g).length);
  const ids = {
    house: showtime,
    sale: showtime,
    interval: showtime,
    'front-of-house': showtime,
    attendees: showtime,
    waitlist: soldOut,
    audience: showtime,
    queue: later,
    event,
    dates: event,
    prices: event,
    venue,
    plan,
    'plan-import': venue,
    'plan-generate': venue,
    'plan-move': plan,
    order,
    customer,
    subscription,
  };
  return [
    ...pages.map((page) => (ids[page] ? `${page}/${ids[page]}` : page)),
    ...['programme?view=calendar', 'orders?view=unpaid', 'programme?view=events', 'orders?view=payouts'],
    ...[`door/${showtime}`, `vouchers/${voucher}`, `gifts/${gift}`, `till/${till}`, `till/${closedTill}`],
    ...[`venues/${venue}`, `month/${new Date().toISOString().slice(0, 7)}`, 'apps/new', 'webhooks/new'],
    'post/posted',
    ...['customers', 'subscribers', 'members', 'gifts'].map((list) => `move-in/${list}`),
    ...['subscriptions/new', `subscriptions/${subscription}`, `subscription/${subscription}?view=list`],
    ...['renewal', 'waitlist', 'import', 'next', 'swaps'].map((view) => `subscription/${subscription}?view=${view}`),
    ...[`desk/${subscription}`, `order/${seasonOrder}`, `extras/${extra}`, `order/${linesOrder}`],
    ...[`memberships/${scheme}`, `memberships/${scheme}?view=import`],
  ];
}

function addressesFor(role, addresses) {
  // A manager's other pages are the same as an owner's.
  if (role === 'staff')
    return addresses.filter((address) =>
      /^($|settings|bank|privacy|month|outbox|payments|staff|audit|keys)/.test(address),
    );
  // These tills are somebody else's.
  return role === 'box_office' ? addresses.filter((address) => !address.startsWith('till/')) : addresses;
}

async function enter(demo, member, locale, start = '') {
  const page = await visitor(onAnotherDay({ ...DESK, locale }));
  const watcher = watch(page);
  const settle = async (address) => {
    await page.waitForFunction(() => document.querySelector('main h1') && !document.querySelector('main .skeleton'));
    await until(`/admin/${address} has loaded`, watcher.isIdle, 30_000);
  };
  await signIn(demo, page, member);
  await page.goto(`${demo.url}/admin/${start}`);
  await settle(start);
  assert.equal(await page.locator('[data-denied]').count(), 0, 'the start page is one that the role may use');

  /** Returns whether the member may use the page. */
  async function open(address) {
    const isDenied = await page.evaluate(async (to) => {
      history.pushState(null, '', `/admin/${to}`);
      dispatchEvent(new PopStateEvent('popstate'));
      // Svelte renders in a microtask.
      await Promise.resolve();
      return !!document.querySelector('[data-denied]');
    }, address);
    if (isDenied) return false;
    await settle(address);
    return true;
  }
  return { page, watcher, open };
}

async function menuFlaws(page, expected) {
  const marks = await page.evaluate(() => [...document.querySelectorAll('#side li a')].map((link) => link.ariaCurrent));
  const current = marks.filter(Boolean).length;
  return marks.length === expected && current === 1
    ? []
    : [`the menu has ${marks.length} entries, ${current} highlighted`];
}

async function checkLayout(demo, member, locale, addresses) {
  const { page, watcher, open } = await enter(demo, member, locale, addresses[0]);
  const sizes = Object.entries(SIZES);
  const flaws = [];
  for (const address of addresses) {
    assert.ok(await open(address), address);
    const found = await menuFlaws(page, ENTRIES.owner);
    // Each page starts at the size at which the last one ended.
    for (const [size, { density, ...viewport }] of sizes.reverse()) {
      if (page.viewportSize().width !== viewport.width) {
        await page.setViewportSize(viewport);
        await page.evaluate((to) => (document.documentElement.dataset.density = to), density);
        await nextFrames(page);
      }
      found.push(...(await layoutFlaws(page)).map((flaw) => `${size}, ${flaw}`));
      const name = `${address.replace(/_\w+/, '').replace(/\W/g, '-')}-${locale}-${size}`;
      if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/${name}.png` });
    }
    flaws.push(...[...found, ...watcher.take()].map((flaw) => `/admin/${address} in ${locale}: ${flaw}`));
  }
  await page.close();
  return flaws;
}

async function checkRole(demo, member, role, addresses) {
  const { page, watcher, open } = await enter(demo, member, 'en-GB');
  const withoutId = (address) => address.replace(/\/(new|[a-z]+_\w+)(\?.*)?$/, '');
  const [flaws, denied, linkedFrom] = [[], new Set(), new Map()];
  for (const address of addresses) {
    if (!(await open(address))) {
      denied.add(withoutId(address));
      continue;
    }
    const found = [...(await menuFlaws(page, ENTRIES[role])), ...watcher.take()];
    flaws.push(...found.map((flaw) => `/admin/${address} as ${role}: ${flaw}`));
    const paths = await page.evaluate(() => [...document.links].map((link) => link.pathname));
    for (const path of paths) linkedFrom.set(withoutId(path.replace('/admin/', '')), address);
  }
  await page.close();
  assert.ok(denied.has('keys'));
  const deadEnds = [...linkedFrom].filter(([to]) => denied.has(to));
  return [
    ...flaws,
    ...deadEnds.map(([to, from]) => `/admin/${from} as ${role}: a link to ${to}, which is not allowed`),
  ];
}

/** Spoils a page in each way that the check is meant to notice. */
async function checkDetectors(demo, member) {
  const { page, watcher } = await enter(demo, member, 'en-GB');
  await page.evaluate(async () => {
    const main = document.querySelector('main');
    main.innerHTML =
      '<p>Geschenkgutscheine</p><table><tr><td>On sale from Monday</td><td>Just three lines</td></tr></table>';
    main.firstChild.style.cssText = 'width: 3em; overflow: hidden; white-space: nowrap';
    main.lastChild.style.cssText = 'width: 1px; word-spacing: 5em';
    console.warn('careful');
    await fetch('/api/v1/nothing').then((response) => response.text());
  });
  await until('the request has ended', watcher.isIdle);
  assert.deepEqual(
    [...(await layoutFlaws(page)), ...watcher.take()],
    [
      'cut off: “Geschenkgutscheine”',
      '4 lines: “On sale from Monday”',
      'console: careful',
      'failed request: GET /api/v1/nothing 404',
    ],
  );
  await page.close();
}

export const staffPages = (demo) => ({
  'staff pages: long content fits in English and German, and each role is offered only what works': onThreeNodes(
    async () => {
      const roles = Object.keys(ENTRIES).filter((role) => role !== 'owner');
      const { members, ids } = await longContent(demo, roles);
      const addresses = allAddresses(ids);
      const forOwners = addresses.filter((address) => !FOR_OPERATORS.includes(address));
      await checkDetectors(demo, members.scanner);
      const layouts = await Promise.all(
        ['en-GB', 'de-AT'].map(async (locale) => [
          ...(await checkLayout(demo, members.owner, locale, forOwners)),
          ...(await checkLayout(demo, demo.clerk, locale, ['settings', 'services', 'health'])),
        ]),
      );
      const rights = await Promise.all(
        roles.map((role) => checkRole(demo, members[role], role, addressesFor(role, addresses))),
      );
      const flaws = [...layouts, ...rights].flat();
      assert.ok(!flaws.length, flaws.join('\n'));
    },
  ),
});
