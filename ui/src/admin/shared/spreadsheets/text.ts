// Turns a file into text. No byte says which character set a file outside Unicode has, so staff are asked.

export const CHARSETS = [
  'windows-1252',
  'windows-1250',
  'macintosh',
  'windows-1254',
  'windows-1251',
  'windows-1253',
  'windows-1257',
  'iso-8859-15',
] as const;

/** Some of a file's names as each character set reads them. The server asks about bank statements in this form too. */
export type CharsetChoice = { chosen?: string | null; readings: { charset: string; sample: string }[] };

const MARKS = { 'utf-8': [0xef, 0xbb, 0xbf], 'utf-16le': [0xff, 0xfe], 'utf-16be': [0xfe, 0xff] };
const START_BYTES = 4_096;
const NAMES_SHOWN = 4;
/** A sample has at most so many bytes of its cell before and after the letter in doubt. */
const AROUND = 20;
const CELL_ENDS = new Set(new TextEncoder().encode(',;|"\t\r\n'));

function decode(bytes: Uint8Array, label: string): string | undefined {
  try {
    return new TextDecoder(label, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** For each byte outside ASCII, the first cell that has it. */
function cellsInDoubt(bytes: Uint8Array): Uint8Array[] {
  const places = Array.from({ length: 128 }, (_, n) => bytes.indexOf(128 + n)).filter((at) => at >= 0);
  const endsCell = (at: number) => at < 0 || at >= bytes.length || CELL_ENDS.has(bytes[at] ?? 0);
  return places
    .sort((a, b) => a - b)
    .map((at) => {
      let [from, to] = [at, at];
      while (at - from < AROUND && !endsCell(from - 1)) from -= 1;
      while (to - at < AROUND && !endsCell(to + 1)) to += 1;
      return bytes.subarray(from, to + 1);
    });
}

/** Two character sets get the same sample only if they read the whole file alike. */
function readingsOf(bytes: Uint8Array): CharsetChoice['readings'] {
  const cells = cellsInDoubt(bytes);
  const readings = CHARSETS.map((charset) => ({
    charset,
    names: cells.map((cell) => decode(cell, charset)?.trim()),
  })).filter(({ names }) => !names.includes(undefined));
  const firstDifferences = readings.flatMap((one) =>
    readings.map((other) => one.names.findIndex((name, at) => name !== other.names[at])),
  );
  return readings.map(({ charset, names }) => {
    const shown = names.filter((_, at) => at < NAMES_SHOWN || firstDifferences.includes(at));
    return { charset, sample: [...new Set(shown)].join(', ') };
  });
}

/** Whether this is a picture, a PDF or the like. Some exports have a stray control character, but not many. */
export function isBinary(text: string): boolean {
  const start = Array.from(text.slice(0, START_BYTES));
  const controls = start.filter((letter) => letter < '\t' || (letter > '\r' && letter < '\x1a'));
  return text.startsWith('%PDF-') || controls.length * 50 > start.length;
}

/**
 * A file that is not in Unicode has a `charset` to choose, and no `text` until there is an answer. A file that is no
 * text has neither. Answers are not remembered, because two lists with the same headings may differ in character set.
 */
export function textOf(file: ArrayBuffer, answer?: string): { text?: string; charset?: CharsetChoice } {
  const bytes = new Uint8Array(file);
  const marked = Object.entries(MARKS).find(([, mark]) => mark.every((byte, at) => bytes[at] === byte))?.[0];
  const text = decode(bytes, marked ?? 'utf-8');
  if (text !== undefined) return isBinary(text) ? {} : { text };
  if (marked || isBinary(String.fromCharCode(...bytes.subarray(0, START_BYTES)))) return {};

  const readings = readingsOf(bytes);
  const chosen = readings.find(({ charset }) => charset === answer)?.charset;
  return { text: chosen && decode(bytes, chosen), charset: { chosen, readings } };
}
