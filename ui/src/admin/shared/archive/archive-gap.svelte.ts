//! The orders that are lost from the archive. Lists and reports name them in a header, so no request is needed.
import { client } from '$lib/api/client';

type Gap = { orders: number; from: string; to: string };

export function parseGap(header: string | null): Gap | undefined {
  const field = (name: string) => new RegExp(`\\b${name}="?([^",]+)`).exec(header ?? '')?.[1];
  const [orders, from, to] = [Number(field('orders')), field('from'), field('to')];
  return orders > 0 && from && to ? { orders, from, to } : undefined;
}

export const archive: { gap?: Gap } = $state({});

client.use({
  onResponse({ response }) {
    // Other responses never have the header, and giving a file up cannot be undone.
    const gap = parseGap(response.headers.get('usher-archive-gap'));
    if (gap) archive.gap = gap;
  },
});
