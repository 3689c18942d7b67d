// Exporting all of an organisation's data.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { button, clerk, confirmDownload, downloaded, look, nav, openSetting } from './clerk.mjs';
import { smallHouse } from './small-house.mjs';

const BUYER = { name: 'Ivy Marsh', email: 'ivy.marsh@example.org' };

/** Sends 2 MB of the export and then waits, as a large one does, until `window.breakOff` is called. */
function stallExport() {
  const { fetch } = window;
  let progress;
  window.fetch = async (url, options) => {
    if (String(url).endsWith('/export/progress')) return Response.json(progress);
    if (!String(url).endsWith('/export')) return fetch(url, options);
    const start = (stream) => {
      stream.enqueue(new Uint8Array(2e6));
      progress = { running: true, done: 3, total: 12 };
      window.breakOff = () => {
        progress = { ...progress, running: false, failure: 'a picture is missing' };
        stream.error(new TypeError('network error'));
      };
      options.signal.addEventListener('abort', window.breakOff);
    };
    return new Response(new ReadableStream({ start }));
  };
}

export const exportEverything = (demo) => ({
  'export: an owner downloads everything after giving the password, and the audit log says so': async () => {
    const house = await smallHouse(demo, 'Ember Hall');
    await house.sell(['adult'], 'cash', BUYER);
    const page = await clerk(demo, '/admin', house.owner);
    await openSetting(page, 'Export everything');
    await button(page, 'Export everything').click();
    await button(page, 'Go back').click();
    await button(page, 'Export everything').click();
    await page.getByText('The download is recorded in the audit log.').waitFor();
    assert.equal(await page.getByRole('alert').count(), 0, 'going back is no error');
    const [file] = await Promise.all([page.waitForEvent('download'), confirmDownload(page, house.owner.password)]);
    const zip = readFileSync(await file.path(), 'latin1');
    assert.ok(zip.startsWith('PK') && zip.includes('README.html') && zip.slice(-22).startsWith('PK\x05\x06'));
    assert.match(file.suggestedFilename(), /\d.*\.zip$/);
    await page.getByText(`Look for ${file.suggestedFilename()}`).waitFor();
    await look(page, 'export');

    await nav(page, 'Customers');
    assert.ok((await downloaded(page, button(page, 'Export CSV'), house.owner.password)).includes(BUYER.email));
    await openSetting(page, 'Audit log');
    await page.getByRole('cell', { name: 'exported all of the organisation’s data' }).waitFor();
    await page.getByRole('cell', { name: /exported 1 customer$/ }).waitFor();

    const manager = await clerk(demo, '/admin/settings', await house.member('staff'));
    await manager.locator('[data-setting=privacy]').waitFor();
    assert.equal(await manager.getByText('Export everything').count(), 0);
  },

  'export: a long one shows its progress, can be cancelled, and saves nothing if it breaks off': async () => {
    const { owner } = await smallHouse(demo, 'Cinder Hall');
    const page = await clerk(demo, '/admin/export', owner);
    const saved = [];
    page.on('download', (file) => saved.push(file));
    const warnsOfLeaving = () => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
    const start = button(page, 'Export everything');
    await start.waitFor();
    await page.evaluate(stallExport);
    await start.click();
    await page.getByText('2 MB').waitFor();
    assert.equal(await page.getByRole('progressbar').evaluate((bar) => bar.position), 0.25);
    assert.ok(await warnsOfLeaving());
    await look(page, 'export-running');
    await button(page, 'Cancel download').click();
    await page.getByText('Please keep this tab open').waitFor({ state: 'detached' });
    assert.deepEqual([await warnsOfLeaving(), await page.getByRole('alert').count()], [false, 0]);

    await start.click();
    await page.getByText('2 MB').waitFor();
    await page.evaluate(() => window.breakOff());
    await page.getByText('so nothing was saved').waitFor();
    await page.getByText('Reason: a picture is missing').waitFor();
    assert.deepEqual(saved, []);
  },
});
