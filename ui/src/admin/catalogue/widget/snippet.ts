//! The code that embeds the widget, and the site that an address belongs to.

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

/** The two lines to paste. Attributes without a value are left out. Without `event`, it lists the programme of `organization`. */
export function snippet(node: string, attributes: Record<string, string>, label: string): string {
  const base = node.replace(/\/+$/, '');
  const named = Object.entries(attributes).filter(([, value]) => value).map(([name, value]) => ` ${name}="${escaped(value)}"`).join('');
  // The link shows until the script has run, and in browsers without scripts.
  return `<script src="${base}/widget.js" async></script>\n<usher-tickets${named}><a href="${base}/${attributes.event ? `e/${attributes.event}` : `?organization=${attributes.organization}`}">${escaped(label)}</a></usher-tickets>`;
}

/** The origin of whatever page was pasted, with https unless it says otherwise; nothing if it is no website. */
export function siteOf(typed: string): string | undefined {
  const text = typed.trim();
  try {
    const { origin } = new URL(text.includes('://') ? text : `https://${text}`);
    return /^https?:\/\/[a-z\d.:[\]-]+$/.test(origin) ? origin : undefined;
  } catch {
    return undefined;
  }
}
