//! A moment that a calendar is to remind of, such as when sales begin (RFC 5545). Times are in UTC, which every calendar turns
//! into the reader's own; the entry's name stays the same, so that adding it twice is adding it once. Deliberately not here:
//! the dates of an order, which the server writes.

export type Reminder = { name: string; title: string; at: string; url: string };

const escaped = (text: string): string => text.replace(/[\\;,]/g, '\\$&').replace(/\r?\n/g, '\\n');
const utc = (at: string): string => `${new Date(at).toISOString().slice(0, 19).replace(/[-:]/g, '')}Z`;

/** A line of at most 75 bytes; what is longer goes on with a space on the next. */
function fold(line: string): string {
  const [out, encoder] = [[''], new TextEncoder()];
  for (const c of line) {
    const last = out.length - 1;
    if (encoder.encode((out[last] as string) + c).length > (last ? 74 : 75)) out.push(c);
    else out[last] += c;
  }
  return out.join('\r\n ');
}

export function reminder(of: Reminder, now: string): string {
  const lines = ['BEGIN:VCALENDAR', 'VERSION:2.0', 'PRODID:-//Usher//EN', 'BEGIN:VEVENT', `UID:${of.name}@usher`, `DTSTAMP:${utc(now)}`, `DTSTART:${utc(of.at)}`, `SUMMARY:${escaped(of.title)}`, `URL:${of.url}`, 'END:VEVENT', 'END:VCALENDAR'];
  return `${lines.map(fold).join('\r\n')}\r\n`;
}
