// The campaign of the link that was followed. Storing it in the browser would need the visitor's consent, so it goes
// from page to page in the address.

type Campaign = Partial<Record<'utm_source' | 'utm_campaign', string>>;

const CHARS_MAX = 200;
/** An order is refused if the address that its payment returns to is too long. */
const QUERY_MAX = 1_000;

export const campaignIn = (query: string): Campaign =>
  Object.fromEntries(
    [...new URLSearchParams(query)]
      .filter(([name, value]) => /^utm_(source|campaign)$/.test(name) && value.trim())
      // The server counts the characters in lower case, which can be longer, and would refuse the order.
      .map(([name, value]) => [name, Array.from(value.toLowerCase()).slice(0, CHARS_MAX).join('')]),
  );

export const campaign = campaignIn(location.search);

/** Adds the campaign to an address that has no tags of its own, so that it outlasts a reload. */
export function withCampaign(address: string): string {
  const tags = String(new URLSearchParams(campaign));
  if (!tags || tags.length > QUERY_MAX || address.includes('utm_')) return address;
  return address.replace(/^[^#]*/, (start) => start + (start.includes('?') ? '&' : '?') + tags);
}
