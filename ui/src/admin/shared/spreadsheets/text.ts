//! The text of a file, however it was saved: marked, UTF-8, or UTF-16. What is none of these is in a code page, which no byte tells:
//! the usual one of the page's language is assumed, and somebody may choose another.

/** Code pages of spreadsheets, with whom they are usual for. */
export const CODE_PAGES = { 'windows-1252': 'western', cp850: 'dos', macintosh: 'mac', 'windows-1250': 'central', 'windows-1254': 'turkish', 'windows-1251': 'cyrillic', 'windows-1253': 'greek' } as const;
export type CodePage = keyof typeof CODE_PAGES;
/** Bytes in which zeros are looked for: text has them in UTF-16 only. */
const LOOKED_AT = 4_096;

/** The upper half of the code page of DOS, which browsers cannot decode. */
const CP850 = 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0';

export function decoded(file: ArrayBuffer, page: CodePage): string {
  if (page !== 'cp850') return new TextDecoder(page).decode(file);
  const units = new Uint16Array(new Uint8Array(file)).map((byte) => (byte < 128 ? byte : CP850.charCodeAt(byte - 128)));
  return new TextDecoder('utf-16le').decode(units);
}

/** UTF-16 that nothing announces: every other byte of its line ends and commas is zero. */
function unmarked(bytes: Uint8Array): string | undefined {
  const zeros = [0, 0];
  const start = bytes.subarray(0, LOOKED_AT);
  start.forEach((byte, i) => byte === 0 && (zeros[i % 2]! += 1));
  const [high = 0, low = 0] = zeros;
  const many = (n: number) => n * 40 >= start.length && n > 0;
  return !high && many(low) ? 'utf-16le' : !low && many(high) ? 'utf-16be' : undefined;
}

/** The text, and the code page that was assumed for it, if one had to be. */
export function textOf(file: ArrayBuffer, language: string, chosen?: CodePage): { text: string; page?: CodePage } {
  const bytes = new Uint8Array(file);
  const marked = bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : bytes[0] === 0xfe && bytes[1] === 0xff ? 'utf-16be' : unmarked(bytes);
  try {
    return { text: new TextDecoder(marked ?? 'utf-8', { fatal: true }).decode(bytes) };
  } catch {
    const page = chosen ?? (language === 'tr' ? 'windows-1254' : 'windows-1252');
    return { text: decoded(file, page), page };
  }
}

/** Whether this is the content of a picture, a PDF or the like. Some exports have a stray control character, but not many. */
export function isBinary(text: string): boolean {
  const start = [...text.slice(0, LOOKED_AT)];
  return text.startsWith('%PDF-') || start.filter((letter) => letter < '\t' || (letter > '\r' && letter < '\x1a')).length * 50 > start.length;
}
