import { afterEach, expect, test } from 'vitest';
import { go, rename } from '$lib/navigation/router.svelte';
import { campaign, campaignIn, withCampaign } from './campaign';

const follow = (query: string) => Object.assign(campaign, campaignIn(query));

afterEach(() => {
  delete campaign.utm_source;
  delete campaign.utm_campaign;
  go('/', true);
});

test('a link gives its source and campaign, and one without them gives none', () => {
  const tagged = campaignIn('?utm_source=Newsletter&utm_campaign=spring&utm_medium=email');
  expect(tagged).toEqual({ utm_source: 'newsletter', utm_campaign: 'spring' });
  expect(follow('?utm_source=+&q=lear')).toEqual({});
  expect(withCampaign('/basket#hld_1')).toBe('/basket#hld_1');
});

test('a tag is cut to 200 whole characters in lower case, and never makes an address too long', () => {
  follow(`?utm_source=a${'🎭'.repeat(300)}&utm_campaign=${'İ'.repeat(200)}`);
  expect(campaign).toEqual({ utm_source: `a${'🎭'.repeat(199)}`, utm_campaign: 'İ'.toLowerCase().repeat(100) });
  expect(withCampaign('/basket')).toBe('/basket');
});

test('the campaign stays in the address from page to page, once', () => {
  follow('?utm_source=poster');
  go('/o/ord_1?repriced#uht_1');
  expect(location.search + location.hash).toBe('?repriced&utm_source=poster#uht_1');
  rename('/q/sht_1');
  go(location.href, true);
  expect(location.search).toBe('?utm_source=poster');
});

test('the placeholder in the address that a payment returns to stays as it is', () => {
  follow('?utm_source=a%26b');
  expect(withCampaign('/c/hld_1?payment={TOKEN}')).toBe('/c/hld_1?payment={TOKEN}&utm_source=a%26b');
});
