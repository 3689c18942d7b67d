//! The list of an event's dates. Each opens its seats, or leads to the page of Usher that can help: the queue, the waitlist, the event.
import { client, given, type Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { date, day, lastDay, money, time, yourTime } from '$lib/i18n/format';
import { say } from '$lib/i18n/words.svelte';
import { lowest, zone } from '$domain/showtimes/sale';
import { isRestricted, lateSaleText, saleTag, statusAt, upcoming, wayTo } from '$domain/showtimes/sale-status';
import type { SlotPicker } from '$domain/showtimes/slot-picker';
import { type Child, exact, h } from './dom';
import { isHolding } from './kept';
import { link, whenSoldOut } from './parts';
import { slotsView } from './slots';
import { word } from './words';

type Showtime = Schemas['Showtime'];
/** Dates that are shown at first, and added by "Show more". */
const PAGE = 8;

export class Dates {
  private shown = PAGE;
  private readonly venues = new Map<string, string>();

  constructor(private readonly all: Showtime[], private readonly open: (showtime: string) => void, private readonly changed: () => void, private readonly picker?: SlotPicker, private readonly passes: Schemas['OfferedPass'][] = []) {}

  get coming(): Showtime[] {
    return upcoming(this.all, cluster.now());
  }

  /** Whether a date's tickets can be chosen in the widget. */
  opens(s: Showtime): boolean {
    return isHolding(s.id) || (this.sells(s) && !s.queue && !isRestricted(statusAt(s.sale, cluster.now())));
  }

  private sells(s: Showtime): boolean {
    return wayTo(s, cluster.now()) === 'seats';
  }

  /** The name of a date's venue; empty until it has been read. */
  venueOf({ venue }: Showtime): string {
    if (venue && !this.venues.has(venue)) {
      this.venues.set(venue, '');
      given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue } } })).then(({ name }) => this.venues.set(venue, name)).then(this.changed, () => undefined);
    }
    return this.venues.get(venue ?? '') ?? '';
  }

  private action(s: Showtime): Child {
    const now = cluster.now();
    const label = (text: string) => `${text}, ${day(s.starts_at, zone(s))}, ${time(s.starts_at, zone(s))}`;
    const to = (path: string, text: string) => link(s.event, path, text, label(text));
    const isComing = wayTo(s, now) === 'later';
    if (this.opens(s)) {
      const text = isHolding(s.id) ? word('basket.show') : say('tickets.book');
      return h('button.button.small.go', { 'aria-label': label(text), onclick: () => this.open(s.id) }, text);
    }
    if (s.queue && (this.sells(s) || isComing)) return to(`/q/${s.id}`, say('queue.join'));
    if (this.sells(s)) return to(`/s/${s.id}`, say('tickets.book'));
    if (wayTo(s, now) === 'waitlist') return to(...whenSoldOut(s));
    return isComing && to(`/e/${s.event}`, word('date.details'));
  }

  private row(s: Showtime): Child {
    const now = cluster.now();
    const part = (shown: Intl.DateTimeFormatOptions) => date(s.starts_at, zone(s), shown);
    const year = part({ year: 'numeric' });
    const state = isHolding(s.id) ? { word: word('basket.in'), kind: 'ok' } : saleTag(s, now);
    const price = this.sells(s) && lowest(s);
    const facts = [price && (price.amount ? say('price.from', { price: money(price, true) }) : say('price.free')), this.sells(s) && lateSaleText(s), this.venueOf(s), s.moved_from && say('moved', { from: `${day(s.moved_from, zone(s))}, ${time(s.moved_from, zone(s))}` }), s.reason];
    return h('li.date', { key: s.id, 'data-showtime': s.id },
      h('span.day', {}, h('strong', {}, part({ day: 'numeric' }).replace(/\D/g, '')), part({ month: 'short' }), year !== String(new Date(now).getFullYear()) && ` ${year}`),
      h('span.words', {},
        h('strong', {}, `${part({ weekday: 'long' })}, `, exact(time(s.starts_at, zone(s))), lastDay(s)),
        h('span.small.dim', {}, facts.filter(Boolean).join(' · ')),
        (state.kind !== 'ok' || isHolding(s.id)) && h(`span.tag.${state.kind}`, {}, state.word)),
      this.action(s));
  }

  /** A pass is held on Usher's own pages. */
  private pass({ id, name, dates: n, price_from: price }: Schemas['OfferedPass'], event: string): Child {
    return h('li.date', { key: id, 'data-pass': id },
      h('span.day', {}, word('passes.kind')),
      h('span.words', {}, h('strong', {}, name), h('span.small.dim', {}, word('programme.dates', { n }), price ? ` · ${say('price.from', { price: money(price, true) })}` : '')),
      link(event, `/s/${id}`, word('passes.book'), `${word('passes.book')}, ${name}`));
  }

  view(): Child {
    const { coming } = this;
    const more = ({ currentTarget }: Event) => {
      const list = (currentTarget as Element).previousElementSibling;
      this.shown += PAGE;
      this.changed();
      list?.querySelector<HTMLElement>(`li:nth-child(n+${this.shown - PAGE + 1}) .button`)?.focus();
    };
    if (!coming.length) return h('p', {}, say('showtimes.none'));
    const passes = this.passes.length > 0 && h('ul.plain', {}, ...this.passes.map((pass) => this.pass(pass, coming[0]?.event ?? '')));
    if (this.picker) return h('div', {}, passes, slotsView(this.picker, (s) => this.opens(s), this.open));
    return h('div', {},
      passes,
      h('ol.plain', { 'aria-label': say('showtimes') }, ...coming.slice(0, this.shown).map((s) => this.row(s))),
      coming.length > this.shown && h('button.button.quiet.small', { onclick: more }, say('more')),
      h('p.small.dim', {}, say('prices.whole'), coming.some((s) => yourTime(s.starts_at, zone(s))) && ` ${say('times.local')}`));
  }
}
