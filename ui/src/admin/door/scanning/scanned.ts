//! A scanner that types believes in an American keyboard. On a computer with another layout its codes come out as other letters:
//! what it meant are the keys that it pressed. Whoever types by hand means the letters. Pure.
import { oldCodeOf, scanOf } from './codes';

/** What American keys write, alone and with Shift, besides letters and digits. */
const KEYS: Record<string, string> = {
  Space: '  ', Minus: '-_', Equal: '=+', BracketLeft: '[{', BracketRight: ']}', Backslash: '\\|', Semicolon: ';:', Quote: '\'"', Backquote: '`~', Comma: ',<', Period: '.>', Slash: '/?',
  NumpadDivide: '//', NumpadMultiply: '**', NumpadSubtract: '--', NumpadAdd: '++', NumpadDecimal: '..',
};
const OVER_DIGITS = ')!@#$%^&*(';

/** What a key writes on an American keyboard; nothing if it writes nothing. */
export function american({ code, shiftKey }: { code: string; shiftKey: boolean }): string {
  const [, letter] = /^Key([A-Z])$/.exec(code) ?? [];
  if (letter) return shiftKey ? letter : letter.toLowerCase();
  const [, row, digit] = /^(Digit|Numpad)(\d)$/.exec(code) ?? [];
  if (digit) return shiftKey && row === 'Digit' ? (OVER_DIGITS[Number(digit)] as string) : digit;
  return KEYS[code]?.[shiftKey ? 1 : 0] ?? '';
}

/** What a text may be that was typed with these keys, the likeliest first. Which it is, the signature tells. */
export function readings(text: string, keys = ''): string[] {
  const given = scanOf(text);
  // A number is typed by hand, and another number would be another ticket.
  if (given && 'ticket' in given) return [text];
  // Codes have no small letters: a scanner writes some where Caps Lock is on.
  return [...new Set([text, text.toUpperCase(), keys.toUpperCase()])].filter(scanOf);
}

/** The same of a code from another ticket system, which no signature tells from others: a scanner may have meant what its keys say. */
export const oldReadings = (text: string, keys = ''): string[] => [...new Set([text, keys].flatMap((one) => oldCodeOf(one) ?? []))];
