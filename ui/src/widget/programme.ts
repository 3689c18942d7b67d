// The list of an organization's events. It is a script of its own, so it imports only types and is handed its tools.
import type { Schemas } from '$lib/api/client';
import type { Child } from './dom';
import type { Tools } from './lazy-scripts';

type Found = Schemas['FoundEvent'];
type Wanted = { organization: string; category: string | undefined };
export type Programme = { view(): Child };

const PAGE = 12;

export async function readProgramme(
  tools: Tools,
  wanted: Wanted,
  open: (event: string) => void,
  changed: () => void,
): Promise<Programme> {
  const { h, exact, t, date, time, lastDay, money, saleTag, now, search, problemNote } = tools;
  const read = (cursor?: string) => search({ ...wanted, sort: 'date', limit: PAGE, cursor });
  let { items, next_cursor: cursor } = await read();
  let failure: Child;
  let isBusy = false;

  async function showMore({ currentTarget }: Event): Promise<void> {
    if (isBusy || !cursor) return;
    const [list, before] = [(currentTarget as Element).parentElement, items.length];
    [isBusy, failure] = [true, undefined];
    try {
      const page = await read(cursor);
      [items, cursor] = [[...items, ...page.items], page.next_cursor];
    } catch (error) {
      failure = problemNote(error);
    }
    isBusy = false;
    changed();
    list?.querySelector<HTMLElement>(`li:nth-child(${before + 1}) .button`)?.focus();
  }

  function row({ id, title: pieces, next_showtime: next, showtimes_total: n, tickets, timed_entry }: Found): Child {
    if (!next) return false;
    const title = pieces.map(({ text }) => text).join('');
    const part = (shown: Intl.DateTimeFormatOptions) => date(next.starts_at, next.zone, shown);
    const year = part({ year: 'numeric' });
    const price = tickets?.price_from;
    const tag = saleTag(next, now());
    const action = t(tag.kind === 'ok' || next.sale.status === 'few' ? 'tickets.book' : 'date.details');
    const facts = [
      n > 1 && !timed_entry && t('programme.dates', { n }),
      next.venue_name,
      price && (price.amount ? t('price.from', { price: money(price, true) }) : t('price.free')),
    ];
    return h(
      'li.date',
      { key: id, 'data-event': id },
      h(
        'span.day',
        {},
        h('strong', {}, part({ day: 'numeric' }).replace(/\D/g, '')),
        part({ month: 'short' }),
        year !== String(new Date(now()).getFullYear()) && ` ${year}`,
      ),
      h(
        'span.words',
        {},
        h('strong', {}, title),
        h(
          'span.small',
          {},
          part({ weekday: 'long' }),
          !timed_entry && exact(`, ${time(next.starts_at, next.zone)}${lastDay(next)}`),
        ),
        h('span.small.dim', {}, facts.filter(Boolean).join(' · ')),
        tag.kind !== 'ok' && h(`span.tag.${tag.kind}`, {}, tag.word),
      ),
      h('button.button.small.go', { 'aria-label': `${action}, ${title}`, onclick: () => open(id) }, action),
    );
  }

  const view = (): Child =>
    items.length
      ? h(
          'div',
          {},
          h('ol.plain', {}, ...items.map(row)),
          failure,
          !!cursor && h('button.button.quiet.small', { onclick: showMore }, t('more')),
          h('p.small.dim', {}, t('prices.whole')),
        )
      : h('p', {}, t('showtimes.none'));
  return { view };
}
