//! The door where things are not as they should be: no network and a page that was closed, and a scanner that believes in another
//! keyboard than the computer has.
import assert from 'node:assert/strict';
import { api, showtimeLike, signIn, until } from './demo.mjs';
import { barriers, DESK, PHONE, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

/** A door of a showtime with so many tickets sold, and their codes. */
async function doorOf(demo, quantity, options) {
  const { id } = await showtimeLike(demo, 'Theater am Ufer');
  const hold = await api(demo, 'POST', `/api/v1/showtimes/${id}/holds`, { best_available: { quantity } });
  const { tickets } = await api(demo, 'POST', '/api/v1/orders', { holds: [hold.id], payment: { method: 'box_office', kind: 'cash' } });
  const codes = await Promise.all(tickets.map(async (of) => (await api(demo, 'GET', `/api/v1/tickets/${of.id}`)).code));
  const page = await visitor(onAnotherDay(options));
  await signIn(demo, page);
  await page.goto(`${demo.url}/admin/door/${id}`);
  const said = (verdict, word) => page.locator(`.verdict[data-verdict=${verdict}]`).getByText(word, { exact: true }).waitFor();
  return { id, tickets, codes, page, said };
}

/** What keys write with other layouts where it is not what an American keyboard writes: alone, and with Shift. */
const LAYOUTS = {
  German: { KeyY: 'zZ', KeyZ: 'yY', Semicolon: 'öÖ', Minus: 'ß?', Equal: ['Dead', 'Dead'], Slash: '-_', Period: '.:', Digit8: '8(' },
  French: {
    KeyA: 'qQ', KeyQ: 'aA', KeyZ: 'wW', KeyW: 'zZ', KeyM: ',?', Semicolon: 'mM', Minus: ')°', Equal: '=+', Slash: '!§', Period: ':/',
    ...Object.fromEntries([...'à&é"\'(-è_ç'].map((alone, digit) => [`Digit${digit}`, alone + digit])),
  },
  Turkish: { KeyI: 'ıI', Semicolon: 'şŞ', Minus: '*?', Equal: '-_', Slash: '.:', Period: 'çÇ', Digit4: '4+', Digit8: '8(' },
};
const OVER_DIGITS = ')!@#$%^&*(';
/** The key that a scanner presses for a letter of a code, and whether with Shift. */
function keyFor(letter) {
  if (/[A-Z]/.test(letter)) return [`Key${letter}`, true];
  if (/\d/.test(letter)) return [`Digit${letter}`, false];
  if (OVER_DIGITS.includes(letter)) return [`Digit${OVER_DIGITS.indexOf(letter)}`, true];
  return { ' ': ['Space', false], '+': ['Equal', true], '-': ['Minus', false], '.': ['Period', false], '/': ['Slash', false], ':': ['Semicolon', true] }[letter];
}
/** Types as a scanner does on a computer with such a layout. */
async function scanner(page, layout, text) {
  const keyboard = await page.context().newCDPSession(page);
  for (const letter of text) {
    const [code, shift] = keyFor(letter);
    const key = LAYOUTS[layout][code]?.[shift ? 1 : 0] ?? letter;
    const writes = key === 'Dead' ? {} : { text: key };
    await keyboard.send('Input.dispatchKeyEvent', { type: key === 'Dead' ? 'rawKeyDown' : 'keyDown', code, key, modifiers: shift ? 8 : 0, ...writes });
    await keyboard.send('Input.dispatchKeyEvent', { type: 'keyUp', code, key, modifiers: shift ? 8 : 0 });
  }
  await page.keyboard.press('Enter');
}

export const door = (demo) => ({
  'staff: a door opens again without a network, names the seats, and loses no scan though its page is closed': async () => {
    const { id, tickets, codes, page, said } = await doorOf(demo, 3, PHONE);
    const scan = async (text, verdict, word) => {
      await page.getByLabel('Code or ticket number').fill(text);
      await page.keyboard.press('Enter');
      await said(verdict, word);
    };
    await scan(codes[0], 'ok', 'Come in');
    await page.getByText('This door also works offline.').waitFor();
    await until('the service worker is there', () => page.evaluate(() => navigator.serviceWorker.controller !== null));
    await page.context().setOffline(true);
    await page.reload();
    await page.locator('[data-list-age]').getByText(/this minute|minutes? ago/).waitFor();
    const [camera, notice] = await Promise.all(['.tools .main', '[data-away]'].map((part) => page.locator(part).boundingBox()));
    assert.ok(camera.y < notice.y, 'the notice does not push the camera down');
    // In by a node's word, after the list was read.
    await scan(codes[0], 'no', 'Already used');
    await scan(tickets[1].number.toLowerCase(), 'ok', 'Come in');
    await said('ok', tickets[1].label);
    assert.equal((await page.locator('main').textContent()).includes('tkt_'), false, 'nobody looks for a seat by a number');
    assert.deepEqual(await barriers(page), []);
    await page.goto(`${demo.url}/admin/door`);
    await page.locator(`a[href="/admin/door/${id}"]`).click();
    await scan(codes[1], 'no', 'Already used');
    await page.locator('[data-waiting="1"]').waitFor();
    // Back in the office nobody opens that door again.
    await page.context().setOffline(false);
    await page.goto(`${demo.url}/admin`);
    await until('both came', async () => (await api(demo, 'GET', `/api/v1/showtimes/${id}/attendance`)).came === 2);
    await page.goto(`${demo.url}/admin/door/${id}`);
    await page.locator('[data-attendance]').waitFor();
    await page.locator('[data-waiting]').waitFor({ state: 'detached' });
    await scan(codes[2], 'ok', tickets[2].label);
    assert.deepEqual(page.complaints, []);
  },

  'staff: a briefing written at the desk appears at a door that is already open': async () => {
    const { id, page: atDoor } = await doorOf(demo, 1, PHONE);
    const desk = await visitor(onAnotherDay(DESK));
    await signIn(demo, desk);
    await desk.goto(`${demo.url}/admin/house/${id}`);
    await desk.getByRole('button', { name: 'Brief the door staff' }).click();
    await desk.getByLabel('Briefing').fill('No <b>latecomers</b> before the interval.');
    assert.deepEqual(await barriers(desk), []);
    await desk.getByRole('button', { name: 'Save briefing' }).click();
    await desk.locator('button:focus', { hasText: 'Edit briefing' }).waitFor();
    await atDoor.locator('[data-briefing]').getByText('No <b>latecomers</b> before the interval.').waitFor({ timeout: 30_000 });
    assert.deepEqual(await barriers(atDoor), []);
    assert.deepEqual([...desk.complaints, ...atDoor.complaints], []);
  },

  'staff: a scanner that types is understood whatever keyboard the computer has': async () => {
    const layouts = Object.keys(LAYOUTS);
    const { tickets, codes, page, said } = await doorOf(demo, layouts.length, DESK);
    await page.getByLabel('Code or ticket number').focus();
    for (const [nth, layout] of layouts.entries()) {
      await scanner(page, layout, codes[nth]);
      await said('ok', tickets[nth].label);
    }
    assert.deepEqual(page.complaints, []);
  },
});
