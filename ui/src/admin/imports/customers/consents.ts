// What one line says about marketing. Within a line, a refusal wins over a consent.
import { CHANNELS } from '$domain/marketing/channels';
import { answerOf } from './consent-answers';
import type { Column } from './columns';
import { type Channel, marketingOf, namesTime } from './marketing';

export type Wishes = {
  /** The wording is empty unless the line has its own. */
  consents: { channel: Channel; granted: boolean; wording: string }[];
  /** The channels for which the line says yes in vain. */
  overruled: Channel[];
};
type Said = 'granted' | 'refused' | 'unreadable' | undefined;

const channelsIn = (name: string) => CHANNELS.filter((channel) => name === 'all' || name === channel);

function readerOf({ meaning, heading, forbids }: Column): (text: string) => Said {
  if (forbids || meaning.startsWith('refusal')) {
    return (text) => (['no', 'in', 'open'].includes(answerOf(text)) ? undefined : 'refused');
  }
  const yes = meaning === 'status' ? ['in'] : ['in', 'yes', namesTime(heading) ? 'date' : ''];
  return (text) => {
    const answer = answerOf(text);
    if (yes.includes(answer)) return 'granted';
    if (['out', 'ended', 'no'].includes(answer)) return 'refused';
    return answer === 'open' || meaning === 'status' ? undefined : 'unreadable';
  };
}

/** Address books have no column for marketing, so people give contacts a tag such as "Do not e-mail". */
function refusedByTag(tag: string): Channel[] {
  const marketing = marketingOf(tag);
  return marketing?.kind === 'refusal' && marketing.isPlain ? channelsIn(marketing.channel) : [];
}

export function wishesReader(columns: Column[]) {
  const readers = columns.flatMap((column) => {
    const [kind = '', channel = 'email'] = column.meaning.split('_');
    if (!['consent', 'refusal', 'status'].includes(kind)) return [];
    return [{ at: column.at, channels: channelsIn(channel), read: readerOf(column) }];
  });
  const byTag = new Map<string, Channel[]>();

  return (texts: string[], tags: string[]): Wishes & { isUnreadable: boolean } => {
    const wishes = { consents: [], overruled: [], isUnreadable: false } as Wishes & { isUnreadable: boolean };
    for (const tag of tags) if (!byTag.has(tag)) byTag.set(tag, refusedByTag(tag));
    const refusesAll = readers.some(({ at }) => texts[at] && answerOf(texts[at]) === 'never');
    for (const channel of CHANNELS) {
      const said = readers.map(({ at, channels, read }) => channels.includes(channel) && texts[at] && read(texts[at]));
      const isRefused = refusesAll || said.includes('refused') || tags.some((tag) => byTag.get(tag)?.includes(channel));
      const isGranted = said.includes('granted');
      wishes.isUnreadable ||= !isRefused && said.includes('unreadable');
      if (isRefused && isGranted) wishes.overruled.push(channel);
      if (!isRefused && !isGranted) continue;
      const own = columns.find(({ at, meaning }) => meaning === `wording_${channel}` && texts[at]);
      wishes.consents.push({ channel, granted: !isRefused, wording: (own && texts[own.at]) ?? '' });
    }
    return wishes;
  };
}
