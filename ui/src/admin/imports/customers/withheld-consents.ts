// Takes away the consents that are in doubt, on each of a person's lines, and sums them up for the preview.
import type { Doubt } from './consent-doubts';
import { personKey } from './refusals';
import type { Row } from './rows';

const keysOf = (row: Row) => [personKey(row) || `${row.line}`, ...row.details.emails.map((one) => one.toLowerCase())];

/** `doubts` has those of each line, by its number. */
export function withoutDoubtful(rows: Row[], doubts: Map<number, Doubt[]>): Row[] {
  if (!doubts.size) return rows;
  const byPerson = new Map<string, Map<string, Doubt>>();
  for (const row of rows) {
    for (const doubt of doubts.get(row.line) ?? []) {
      for (const key of keysOf(row)) {
        const byChannel = byPerson.get(key) ?? new Map<string, Doubt>();
        for (const channel of doubt.channels) if (!byChannel.has(channel)) byChannel.set(channel, doubt);
        byPerson.set(key, byChannel);
      }
    }
  }
  return rows.map((row) => {
    const own = keysOf(row).map((key) => byPerson.get(key));
    const found = row.consents.map(({ channel, granted }) =>
      granted ? own.map((byChannel) => byChannel?.get(channel)).find(Boolean) : undefined,
    );
    const withheld = found.find(Boolean);
    return withheld ? { ...row, consents: row.consents.filter((_, at) => !found[at]), withheld } : row;
  });
}

/** Each reason with its lines. An undecided column is one reason, whatever its values are. */
export function withheldIn(rows: Row[]): (Doubt & { lines: number[] })[] {
  const reasons = new Map<string, Doubt & { lines: number[] }>();
  for (const { line, withheld, refused } of rows) {
    if (!withheld || refused) continue;
    const key = `${withheld.column?.at} ${withheld.kind === 'column' ? '' : withheld.text}`;
    const reason = reasons.get(key) ?? { ...withheld, lines: [] };
    reason.lines.push(line);
    reasons.set(key, reason);
  }
  return [...reasons.values()];
}
