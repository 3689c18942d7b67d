// The read-only link to an event's figures.
import { button, clerk, look, shows } from './clerk.mjs';
import { smallHouse } from './small-house.mjs';
import { PHONE, visitor } from './visitor.mjs';

export const promoter = (demo) => ({
  'promoter: a link shows an event’s figures until it is revoked': async () => {
    const { owner, event, sell } = await smallHouse(demo, 'Corn Hall');
    await sell(['adult', 'adult', 'child'], 'cash');
    const page = await clerk(demo, `/admin/event/${event}`, owner);
    await button(page, 'Create link').click();
    const { pathname, hash } = new URL(await page.getByLabel('Link for the promoter').inputValue());

    const phone = await visitor(PHONE);
    await phone.goto(demo.url + pathname + hash);
    await shows(phone.locator('main dd'), '3 of 400', '€110.00');
    await phone.getByRole('term').filter({ hasText: 'Takings' }).waitFor();
    await phone.getByRole('row', { name: /^Adult 2 0 0 €/ }).waitFor();
    await phone.getByRole('row', { name: /^Total 3 0 0 €/ }).waitFor();
    for (const name of [/^Refunds and write-offs €0.00/, /^The house’s fees/, /^VAT and other/, /^Net from tickets €/])
      await phone.getByRole('row', { name }).waitFor();
    await look(phone, 'figures');
    await phone.emulateMedia({ media: 'print' });
    await button(phone, 'Print').waitFor({ state: 'hidden' });
    await look(phone, 'figures-printed');
    await phone.emulateMedia({ media: null });

    await button(page, 'Revoke link').click();
    await button(page.getByRole('dialog'), 'Revoke link').click();
    await button(page, 'Create link').waitFor();
    await button(phone, 'Refresh').click();
    await phone.getByRole('heading', { name: 'This link doesn’t work' }).waitFor();
  },
});
