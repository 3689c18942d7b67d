import { expect, test } from 'vitest';
import { campaign } from './api/campaign';
import { rememberCampaign } from './tagged-link';

test('a newer link replaces both tags, and an address without any changes nothing', () => {
  rememberCampaign('?utm_source=Newsletter&utm_campaign=spring&utm_medium=email');
  rememberCampaign('?utm_source=+&q=lear');
  expect(campaign()).toEqual({ utm_source: 'newsletter', utm_campaign: 'spring' });
  rememberCampaign('?utm_source=poster');
  expect(campaign()).toEqual({ utm_source: 'poster' });
});

test('a tag is cut to 200 whole characters in lower case', () => {
  rememberCampaign(`?utm_source=a${'🎭'.repeat(300)}&utm_campaign=${'İ'.repeat(200)}`);
  expect(campaign()).toEqual({ utm_source: `a${'🎭'.repeat(199)}`, utm_campaign: 'İ'.toLowerCase().repeat(100) });
});
