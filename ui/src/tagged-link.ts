// Reads the campaign from an address. Pages load this only if theirs is tagged.
import { CAMPAIGN_KEY } from './api/campaign';
import { store, visit } from './api/storage';

const CHARS_MAX = 200;

export function rememberCampaign(query: string): void {
  const tags = [...new URLSearchParams(query)]
    .filter(([name, value]) => /^utm_(source|campaign)$/.test(name) && value.trim())
    // The server counts the characters in lower case, which can be longer, and would refuse the order.
    .map(([name, value]) => [name, Array.from(value.toLowerCase()).slice(0, CHARS_MAX).join('')]);
  if (tags.length) store(CAMPAIGN_KEY, Object.fromEntries(tags), visit);
}
