const TICKET_NUMBER = /^([2-9CDFHJKMNPQRTVWXY]{4})([2-9CDFHJKMNPQRTVWXY]{4})([2-9CDFHJKMNPQRTVWXY]{3})$/;
const LOOKALIKES: Record<string, string> = { B: '8', G: '6', S: '5', U: 'V', Z: '2' };

/** A typed ticket number as it is printed. It is read as the server reads it, because a door may be offline. */
export function ticketNumberOf(text: string): string | undefined {
  const characters = text
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[^\p{L}\p{N}]|ー/gu, '')
    .replace(/[BGSUZ]/g, (letter) => LOOKALIKES[letter] ?? letter);
  return TICKET_NUMBER.exec(characters)?.slice(1).join('-');
}
