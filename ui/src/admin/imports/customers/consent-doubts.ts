// What on a line casts doubt on a yes, without being a refusal.
import { CHANNELS } from '$domain/marketing/channels';
import { answerOf, isActive } from './consent-answers';
import { cleaned } from '$admin/shared/spreadsheets/cells';
import type { Column } from './columns';
import { NAME_PARTS } from './headings';
import { type Channel, channelsNamedIn, isPositive, marketingOf } from './marketing';
import { suggestsRefusal } from './remarks';

export type Doubt = {
  kind: 'status' | 'column' | 'note' | 'divider';
  column?: Column;
  text: string;
  channels: readonly Channel[];
};
type Check = Omit<Doubt, 'text'> & { isDoubtful: (text: string) => boolean };

function checkOf(column: Column): Check | undefined {
  const { meaning, heading, isUnsure } = column;
  const isUndecided = isUnsure && !meaning;
  if (meaning === 'status' || (isUndecided && marketingOf(heading)?.kind === 'status')) {
    const named = channelsNamedIn(heading);
    return { kind: 'status', channels: named.length ? named : CHANNELS, isDoubtful: (text) => !isActive(text) };
  }
  if (meaning.startsWith('consent')) {
    const channels = CHANNELS.filter((channel) => meaning === `consent_${channel}`);
    return { kind: 'status', channels, isDoubtful: (text) => answerOf(text) === 'open' };
  }
  if (isUndecided) {
    const noMayRefuse = isPositive(heading);
    return { kind: 'column', channels: CHANNELS, isDoubtful: (text) => noMayRefuse || answerOf(text) !== 'no' };
  }
  const isFreeText = ['', 'notes', ...NAME_PARTS].includes(meaning) && !column.isDismissed;
  return isFreeText ? { kind: 'note', channels: CHANNELS, isDoubtful: suggestsRefusal } : undefined;
}

export function doubtsReader(columns: Column[]): (cells: string[]) => Doubt[] {
  if (!columns.some(({ meaning }) => meaning.startsWith('consent') || meaning === 'status')) return () => [];
  const checks = columns.map((column) => ({ column, check: checkOf(column) }));
  return (cells) =>
    checks.flatMap(({ column, check }) => {
      const text = check ? cleaned(cells[column.at] ?? '') : '';
      return text && check?.isDoubtful(text) ? { kind: check.kind, column, text, channels: check.channels } : [];
    });
}
