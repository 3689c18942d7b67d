// Joins the parts of postal addresses. A line may have several, such as one at home and one at work.
import { whole } from '$admin/shared/spreadsheets/columns';
import { valuesIn } from '$admin/shared/spreadsheets/cells';
import type { Column } from './columns';
import { ADDRESS_PARTS, placeOf } from './headings';

type Part = { meaning: Column['meaning']; text: string };

/** The columns of each address in the order in which they are written, the home address first. */
export function addressColumns(columns: Column[]): Column[][] {
  const parts = columns.filter(({ meaning }) => ADDRESS_PARTS.includes(meaning));
  const streets = parts.filter(({ meaning }) => meaning === 'postal_address').map(({ heading }) => placeOf(heading));
  const places = new Map<string, Column[]>([['home', []]]);
  for (const part of parts) {
    const place = placeOf(part.heading) || (streets.includes('') ? '' : (streets[0] ?? ''));
    // "Home address" may be followed by a plain "Town", and a plain "Address" by "Home town".
    const key = streets.includes(place) || !streets.includes('') ? place : '';
    places.set(key, [...(places.get(key) ?? []), part]);
  }
  // Otherwise the file's order stays, because countries place numbers differently.
  const rank = ({ meaning, heading }: Column) => {
    if (meaning === 'postal_address' || meaning === 'house_number') return 0;
    if (meaning === 'postcode' && /plz|postleitzahl|posta kodu/i.test(heading)) return 1;
    return meaning === 'country' ? 3 : 2;
  };
  return [...places.values()].map((place) => place.sort((a, b) => rank(a) - rank(b)));
}

/** Some programs export the whole address, and then each of its parts again. */
function withoutRepeats(parts: Part[]): Part[] {
  const [first, ...rest] = parts;
  if (!first) return parts;
  const repeated = rest.filter(({ meaning, text }) => meaning !== 'house_number' && first.text.includes(text));
  const isWhole = new Set(repeated.map(({ text }) => text)).size > 1 || repeated[0]?.text === first.text;
  return isWhole ? parts.filter((part) => !repeated.includes(part)) : parts;
}

function joined(parts: Part[]): string {
  const separated = parts.map(({ meaning, text }, at) => {
    const before = parts[at - 1]?.meaning;
    const continues =
      meaning === 'house_number' ||
      (before === 'house_number' && at === 1) ||
      (before === 'postcode' && meaning === 'town');
    return (continues ? ' ' : '\n') + whole(text);
  });
  return separated.join('').trim();
}

/** A county or a country alone is never the `main` address, because it would make namesakes one customer. */
export function addressesOf(places: Column[][], texts: string[]): { main: string; others: string[] } {
  const found = places.flatMap((columns) => {
    const addresses: Part[][] = [];
    for (const { at, meaning } of columns) {
      valuesIn(texts[at] ?? '').forEach((text, nth) => text && (addresses[nth] ??= []).push({ meaning, text }));
    }
    return addresses.filter(Boolean).map(withoutRepeats);
  });
  const withAny = (...wanted: string[]) => found.find((parts) => parts.some(({ meaning }) => wanted.includes(meaning)));
  const main = joined(withAny('postal_address') ?? withAny('postcode', 'town') ?? []);
  const others = (main && found.length === 1 ? [] : found).map(joined).filter((address) => address !== main);
  return { main, others: others.map((address) => address.replace(/\n+/g, ', ')) };
}
