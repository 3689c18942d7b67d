// Staff at the door: typed numbers, scanners and the camera, with and without a network.
import assert from 'node:assert/strict';
import { api, showtimeLike, until } from './demo.mjs';
import { onThreeNodes } from './nodes.mjs';
import { clerk, good, sold } from './staff.mjs';
import { barriers, DESK, PHONE, tooWide } from './visitor.mjs';

export const staffDoor = (demo) => ({
  'staff: the door lets a ticket in once, by typed number, by a code and by camera': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const { tickets } = await sold(demo, id, 3);
    // As they are printed: most codes have spaces within.
    const [seen, typed] = await Promise.all(
      tickets.slice(1).map(async (of) => (await api(demo, 'GET', `/api/v1/tickets/${of.id}`)).code),
    );
    const page = await clerk(demo, `/admin/door/${id}`, PHONE);
    // A camera that sees the second ticket, and a detector as phones have one.
    await page.addInitScript((text) => {
      window.BarcodeDetector = class {
        static getSupportedFormats = async () => ['qr_code'];
        detect = async () => [{ rawValue: text }];
      };
      navigator.mediaDevices.getUserMedia = async () => document.createElement('canvas').captureStream();
    }, seen);
    await page.reload();
    const code = page.getByLabel('Code or ticket number');
    const verdict = (of) => page.locator(`.verdict[data-verdict=${of}]`).first();
    await code.fill(tickets[0].id);
    await page.keyboard.press('Enter');
    await verdict('ok').getByText('Come in').waitFor();
    assert.deepEqual(await barriers(page), []);
    await code.fill(tickets[0].id);
    await page.keyboard.press('Enter');
    await verdict('no').getByText('Already used').waitFor();
    assert.deepEqual(await barriers(page), []);
    await code.fill(typed);
    await page.keyboard.press('Enter');
    await verdict('ok').getByText(tickets[2].label).waitFor();
    await code.fill('WIFI:S:foyer');
    await page.keyboard.press('Enter');
    await verdict('no').getByText('Not a ticket code').waitFor();
    await page.getByRole('button', { name: 'Scan with the camera' }).click();
    await verdict('ok').getByText(tickets[1].label).waitFor();
    await until('all are in', async () =>
      (await page.locator('[data-attendance]').textContent()).startsWith('3 inside'),
    );
    await until('their gates are told', async () => {
      const came = await page.locator('[data-gates] tbody').first().locator('td:last-child').allTextContents();
      return came.reduce((all, one) => all + Number(one), 0) === 3;
    });
    assert.equal(await tooWide(page), '');
    good(page);
  },

  'staff: a tilted, badly lit code is read where the browser has no reader of its own': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const { tickets } = await sold(demo, id, 1);
    const svg = await (
      await fetch(`${demo.url}/api/v1/tickets/${tickets[0].id}`, {
        headers: { authorization: `Bearer ${demo.key}`, accept: 'image/svg+xml' },
      })
    ).text();
    const page = await clerk(demo, `/admin/door/${id}`, PHONE);
    await page.addInitScript((picture) => {
      delete window.BarcodeDetector;
      navigator.mediaDevices.getUserMedia = async () => {
        const canvas = Object.assign(document.createElement('canvas'), { width: 640, height: 480 });
        const context = canvas.getContext('2d');
        const image = new Image();
        image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(picture)}`;
        await image.decode();
        setInterval(() => {
          context.setTransform(1, 0, 0, 1, 0, 0);
          context.fillStyle = '#8a8478';
          context.fillRect(0, 0, 640, 480);
          context.filter = 'blur(0.6px) brightness(0.7)';
          context.setTransform(0.94, 0.34, -0.3, 0.95, 320, 240);
          context.drawImage(image, -150, -150, 300, 300);
        }, 100);
        return canvas.captureStream();
      };
    }, svg);
    await page.reload();
    await page.getByRole('button', { name: 'Scan with the camera' }).click();
    await page.locator('.verdict[data-verdict=ok]').getByText('Come in').waitFor();
    good(page);
  },

  'staff: a scanner that types faster than nodes answer loses no code': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const { tickets } = await sold(demo, id, 3);
    const page = await clerk(demo, `/admin/door/${id}`, DESK);
    await page.route('**/scans', async (route) => {
      await new Promise((go) => setTimeout(go, 600));
      await route.continue();
    });
    await page.getByLabel('Code or ticket number').focus();
    for (const ticket of tickets) await page.keyboard.type(`${ticket.id}\n`);
    await until('all are in', async () => (await page.locator('[data-attendance] strong').textContent()) === '3');
    good(page);
  },

  'staff: two doors at two nodes let one ticket in once': onThreeNodes(async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const { tickets } = await sold(demo, id, 1);
    const doors = await Promise.all(
      [0, 1].map(async (at) => {
        const page = await clerk({ ...demo, url: demo.urls[at] }, `/admin/door/${id}`, PHONE);
        await page.getByLabel('Code or ticket number').fill(tickets[0].id);
        return page;
      }),
    );
    await Promise.all(doors.map((page) => page.keyboard.press('Enter')));
    const said = await Promise.all(
      doors.map(async (page) => {
        const verdict = page.locator('.verdict:not([data-verdict=none])');
        await verdict.waitFor();
        return verdict.getAttribute('data-verdict');
      }),
    );
    assert.deepEqual(said.sort(), ['no', 'ok']);
  }),

  'staff: without a camera one types': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const { tickets } = await sold(demo, id, 1);
    const page = await clerk(demo, `/admin/door/${id}`, PHONE);
    await page.addInitScript(
      () => (navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException('no', 'NotAllowedError'))),
    );
    await page.reload();
    await page.getByRole('button', { name: 'Scan with the camera' }).click();
    await page.getByRole('heading', { name: 'Camera access is blocked' }).waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByLabel('Code or ticket number').fill(tickets[0].id);
    await page.keyboard.press('Enter');
    await page.locator('.verdict[data-verdict=ok]').waitFor();
    good(page);
  },

  'staff: a door without a network goes on by its list, and brings its scans in later': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const { tickets } = await sold(demo, id, 3);
    const codes = await Promise.all(
      tickets.map(async (of) => (await api(demo, 'GET', `/api/v1/tickets/${of.id}`)).code),
    );
    const page = await clerk(demo, `/admin/door/${id}`, PHONE);
    await page.locator('.verdict[data-list=true]').waitFor();
    // The code reader is loaded after the list.
    await page.getByText('This door also works offline.').waitFor();
    await page.context().setOffline(true);
    const scan = async (text, verdict, word) => {
      await page.getByLabel('Code or ticket number').fill(text);
      await page.keyboard.press('Enter');
      await page.locator(`.verdict[data-verdict=${verdict}]`).getByText(word).waitFor();
    };
    await scan(codes[0], 'ok', 'Come in');
    await page.locator('[data-away]').waitFor();
    await scan(codes[0], 'no', 'Already used');
    await scan(codes[1], 'ok', 'Come in');
    // One letter is another.
    const at = codes[2].length - 20;
    await scan(
      `${codes[2].slice(0, at)}${codes[2][at] === 'A' ? 'B' : 'A'}${codes[2].slice(at + 1)}`,
      'no',
      /Forged|Not a ticket/,
    );
    await page.locator('[data-waiting="2"]').waitFor();
    assert.deepEqual(await barriers(page), []);
    // Another door has a network, and somebody with a copy of the second ticket.
    await api(demo, 'POST', `/api/v1/showtimes/${id}/scans`, { code: codes[1], gate: 'north' });
    await page.context().setOffline(false);
    await page.locator('[data-conflicts="1"]').getByText('north').waitFor({ timeout: 30_000 });
    assert.deepEqual(await barriers(page), []);
    await page.locator('[data-waiting]').waitFor({ state: 'detached' });
    await until('both are in', async () =>
      (await page.locator('[data-attendance]').textContent()).startsWith('2 inside'),
    );
    await page.getByRole('button', { name: 'Got it' }).click();
    await scan(codes[2], 'ok', 'Come in');
    good(page);
  },
});
