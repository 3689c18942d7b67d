//! Repeats the draw of a queue in the browser, as `docs/api/queue.md` describes it.

const AT_A_TIME = 1_000;

const sha256 = async (text: string) => new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text)));

export const hashOf = async (seed: string): Promise<string> => Array.from(await sha256(seed), (byte) => byte.toString(16).padStart(2, '0')).join('');

function isLower(one: Uint8Array, other: Uint8Array): boolean {
  const at = one.findIndex((byte, nth) => byte !== other[nth]);
  return at >= 0 && (one[at] as number) < (other[at] as number);
}

/** The place of a number: one more than there are lower lots. `done` hears how many have been looked at. */
export async function placeOf(seed: string, line: string, people: number, number: number, done: (count: number) => void = () => undefined): Promise<number> {
  if (number > people) return number;
  const lot = (of: number) => sha256(`${seed}:${line}:${people}:${of}`);
  const own = await lot(number);
  let place = 1;
  for (let before = 0; before < people; before += AT_A_TIME) {
    const lots = await Promise.all(Array.from({ length: Math.min(AT_A_TIME, people - before) }, (_, nth) => lot(before + nth + 1)));
    place += lots.filter((other) => isLower(other, own)).length;
    done(before + lots.length);
  }
  return place;
}
