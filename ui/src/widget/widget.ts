//! The widget: loads an event, and shows its dates or the seats of one of them. Without an event, it starts at the programme.
import { answering, type Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { type Problem, problemOf } from '$lib/api/problem';
import { day, lastDay, time } from '$lib/i18n/format';
import { language, say } from '$lib/i18n/words.svelte';
import { accentTokens } from '$lib/components/colour';
import { zone } from '$domain/showtimes/sale';
import { SlotPicker } from '$domain/showtimes/slot-picker';
import { dayOf, readDates } from '$domain/showtimes/slots';
import { statusAt } from '$domain/showtimes/sale-status';
import { Basket } from './basket';
import { Choice } from './choice';
import { Dates } from './dates';
import { type Child, exact, h, icon, patch } from './dom';
import { basketFor, heldAt, listeners, refreshHolds } from './holds';
import { isHolding, keepOpenDate, keepOpenDay, openDate, openDay } from './kept';
import { readEvent } from './nodes';
import { link, note, problemNote } from './parts';
import type { Programme } from './programme';
import { loadScript, tools } from './lazy-scripts';
import { Seats } from './seats';
import { Warning } from './warning';
import { word } from './words';

export class Widget {
  private event: Schemas['Widget'] | undefined;
  private dates: Dates | undefined;
  /** Any date of the event. It tells which holds belong in this widget's basket. */
  private anyDate: Schemas['Showtime'] | undefined;
  private readonly basket: Basket;
  private readonly warning: Warning;
  private seats: Seats | undefined;
  private programme: Programme | undefined;
  private problem: Problem | undefined;
  /** Counts what was asked to be shown: only the latest is. */
  private step = 0;
  private readonly stopped = new AbortController();
  private readonly ticking = setInterval(() => this.tick(), 1_000);

  /** With `listing`, `id` is the event that is open, and empty for the programme. */
  constructor(private id: string, private readonly frame: HTMLElement, private readonly listing?: { category: string | undefined; organization: string | undefined }) {
    if (listing) this.id = openDate(JSON.stringify(listing)) ?? '';
    const { signal } = this.stopped;
    const holds = () => {
      const showtime = this.seats?.choice.showtime ?? this.anyDate;
      return showtime ? basketFor(showtime) : [];
    };
    this.warning = new Warning(frame, holds, this.render);
    this.basket = new Basket(frame, this.render, this.warning);
    listeners.add(this.render);
    void refreshHolds();
    // Back from checkout, or from another tab.
    document.addEventListener('visibilitychange', () => document.hidden || refreshHolds(), { signal });
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.redraw(), { signal });
    this.render();
    void this.load();
  }

  stop(): void {
    this.stopped.abort();
    listeners.delete(this.render);
    this.step += 1;
    clearInterval(this.ticking);
    this.seats?.stop();
  }

  /** The theme or the language has changed. */
  redraw(): void {
    this.seats?.plan.redraw();
    this.render();
  }

  private tick(): void {
    if (document.hidden) return;
    this.warning.watch();
    this.render();
  }

  private open(event: string): void {
    this.seats?.stop();
    this.id = event;
    this.seats = this.dates = this.anyDate = this.problem = this.programme = undefined;
    keepOpenDate(JSON.stringify(this.listing), event);
    // An event that is chosen anew starts at its dates.
    if (event) keepOpenDate(event, '');
    this.render();
    void this.load(true);
  }

  /** Reads the event, and opens the date that was open, the one with a hold, or the only one. */
  private async load(focus = false): Promise<void> {
    const step = ++this.step;
    try {
      const event = await readEvent(this.id, this.listing?.organization);
      for (const [name, value] of accentTokens(event.accent)) this.frame.style.setProperty(name, value || 'initial');
      if (!this.id) {
        const wanted = { organization: event.organization, category: this.listing?.category };
        const programme = await (await loadScript('programme')).readProgramme(tools, wanted, (id) => this.open(id), this.render);
        if (step !== this.step) return;
        [this.event, this.programme] = [event, programme];
        return await this.show('', focus);
      }
      // Going back from a time slot leads to its day, and a reload to the day that was chosen.
      const wanted = this.seats ? dayOf(this.seats.choice.showtime) : openDay(this.id);
      const { dates: all, slots: week } = await readDates({ ...event, id: this.id }, wanted);
      const picker = week && new SlotPicker(this.id, week, (picked) => {
        keepOpenDay(this.id, picked.day);
        this.render();
      });
      const dates = new Dates(all, (showtime) => void this.show(showtime, true), this.render, picker, event.passes);
      if (step !== this.step) return;
      [this.event, this.dates] = [event, dates];
      const { coming } = dates;
      [this.anyDate] = coming;
      const was = openDate(this.id);
      const first = coming.find((s) => dates.opens(s) && ((coming.length === 1 && !week && !event.passes?.length) || (was === undefined ? isHolding(s.id) : s.id === was)));
      await this.show(first?.id ?? (week && was && isHolding(was) ? was : ''), focus);
    } catch (error) {
      // The event was withdrawn, or the site taken off the list: nothing that is shown works any more.
      if (step === this.step && [403, 404].includes(problemOf(error).status)) {
        this.seats?.stop();
        this.seats = this.dates = this.anyDate = undefined;
      }
      this.fail(step, error);
    }
  }

  /** Shows a date, or the list of dates for none. */
  private async show(showtime: string, focus: boolean): Promise<void> {
    const step = ++this.step;
    const changed = () => {
      this.seats?.plan.refresh();
      this.render();
    };
    this.frame.setAttribute('aria-busy', 'true');
    if (focus || showtime) keepOpenDate(this.id, showtime);
    try {
      const choice = showtime ? await Choice.read(showtime, this.event ?? { title: '' }, { changed, touched: (seat) => this.seats?.plan.touch(seat), gone: () => void this.load() }) : undefined;
      if (step !== this.step) return;
      this.seats?.stop();
      [this.seats, this.problem] = [choice && new Seats(choice, this.frame, this.render), undefined];
      this.frame.removeAttribute('aria-busy');
      this.render();
      if (focus) this.frame.querySelector('h2')?.focus();
    } catch (error) {
      this.fail(step, error);
    }
  }

  private fail(step: number, error: unknown): void {
    if (step !== this.step) return;
    this.problem = problemOf(error);
    this.frame.removeAttribute('aria-busy');
    this.render();
  }

  private trouble(problem: Problem): Child {
    const shop = link(this.id, this.id ? `/e/${encodeURIComponent(this.id)}` : '/', word('shop'));
    if (problem.code === 'cross-origin') return note('warn', word('site.unlisted'), word('site.unlisted.more', { origin: location.origin }), shop);
    return problemNote(problem, h('button.button.small', { onclick: () => this.load(true) }, say('retry')));
  }

  private readonly render = (): void => {
    if (this.stopped.signal.aborted) return;
    const { event, dates, seats, problem, programme } = this;
    if (programme) this.anyDate = heldAt(event?.organization)?.showtime ?? this.anyDate;
    const open = seats?.choice.showtime;
    const back = () => {
      keepOpenDate(this.id, '');
      void this.load(true);
    };
    const showtime = open ?? this.anyDate;
    const hasOthers = !!dates && (dates.coming.length > 1 || !!open?.timed_entry || !!event?.passes?.length);
    const unpayable = (open ? [open] : (dates?.coming ?? [])).find((s) => statusAt(s.sale, cluster.now()) === 'box_office')?.sale;
    const phone = event?.seller?.phone;
    this.frame.lang = language();
    patch(this.frame, [
      !!this.listing && !!this.id && h('button.button.quiet.small.up', { onclick: () => this.open('') }, word('programme.back')),
      event && (dates ?? programme) && h('div.head', {},
        open && hasOthers && h('button.round', { 'aria-label': say('back.event'), onclick: back }, icon('M19 12H5m6-7-7 7 7 7')),
        h('div', {},
          h('h2', { tabindex: -1 }, programme ? say('browse.title') : event.title),
          open && h('p.small.dim', {}, exact([`${day(open.starts_at, zone(open))}, ${time(open.starts_at, zone(open))}${lastDay(open)}`, dates?.venueOf(open)].filter(Boolean).join(' · '))))),
      problem ? this.trouble(problem) : !dates && !programme && h('p.dim', { role: 'status' }, word('loading')),
      unpayable && h('p.note.warn', { role: 'status' }, unpayable.transfer_days ? word('unpayable.near', { n: unpayable.transfer_days }) : word('unpayable.none'), phone && ' ', phone && exact(phone)),
      h(seats ? 'div.choice' : 'div', {}, seats ? seats.view() : (dates ?? programme)?.view(), ...(showtime ? this.basket.view(showtime, seats?.choice, hasOthers ? back : undefined) : [])),
      !!event?.seller && dates && h('p.small.dim', {}, `${word('seller', { name: event.seller.name })} · `,
        h('a', { href: `${answering()}/legal?of=${event.organization}`, target: '_blank' }, word('seller.legal'))),
      this.warning.view(),
    ]);
  };
}
