// Finds tickets on a door's list by name, buyer, booking reference or seat.
import type { Schemas } from '$lib/api/client';
import { fold } from '$admin/kit/fold';

type Ticket = Pick<Schemas['DoorTicket'], 'name' | 'buyer' | 'number' | 'label'>;

/** Unicode does not split these into a letter and an accent. */
const LETTERS: Record<string, string> = { ø: 'o', ł: 'l', đ: 'd', æ: 'ae', œ: 'oe' };
const REFERENCE_MIN = 4;

function wordsOf(text: string): string[] {
  return (
    fold(text)
      .replace(/[øłđæœ]/g, (letter) => LETTERS[letter] ?? letter)
      .match(/\p{L}+|\p{N}+/gu) ?? []
  );
}

/** Müller may be typed as Muller or as Mueller. */
const spellingsOf = (name: string): string[] =>
  [...new Set([name, name.replace(/[äöü]/gi, '$&e')])].map((one) => wordsOf(one).join(''));

/** Prepares the list once, because an arena has tens of thousands of tickets to search at every key. */
export function searchIn<T extends Ticket>(tickets: T[]): (query: string) => T[] {
  const entries = tickets.map((ticket) => ({
    ticket,
    names: [ticket.name, ticket.buyer].flatMap((name) => (name ? spellingsOf(name) : [])),
    seat: ` ${wordsOf(ticket.label).join(' ')} `,
    number: ticket.number.replaceAll('-', '').toLowerCase(),
  }));
  return (query) => {
    const words = wordsOf(query);
    if (!words.length) return [];
    const [joined, phrase] = [words.join(''), ` ${words.join(' ')} `];
    const found = entries.filter(
      ({ names, seat, number }) =>
        seat.includes(phrase) ||
        (joined.length >= REFERENCE_MIN && number.startsWith(joined)) ||
        names.some((name) => words.every((word) => name.includes(word))),
    );
    return found.map(({ ticket }) => ticket);
  };
}
