//! A file of tickets on its way here: what is in it, which column is which, which date is which, and what the server says of it. It
//! outlives the page, so that nothing is lost when a session ends meanwhile. Deliberately not here: how it looks (`Moving.svelte`).
import { client, given, type Schemas } from '../../api/client';
import { store, stored } from '../../api/storage';
import { language } from '../../i18n/words.svelte';
import { Work } from '../../parts/work.svelte';
import { IMPORTED_SHOWTIMES_MAX, IMPORTED_TICKETS_MAX } from '../limits';
import { organization } from '../session.svelte';
import type { NotASheet, Sheet } from '../venues/sheets';
import { headerOf, isNamed, type Remembered, squeezed, tableOf } from '../venues/table';
import { type CodePage, isBinary, textOf } from '../venues/text';
import { Trial } from '../venues/trial.svelte';
import { type Column, columnsIn, entriesOf, isTicket, MEANT, ticketOf } from './columns';
import { REPEATABLE } from './headings';
import { Journal } from './journal.svelte';
import { tableOfPretix } from './pretix';
import { type Answers, reviewOf } from './review';
import { Setup } from './setup.svelte';
import { CREATE, type Here, NONE, type Show, showsIn, suggested } from './shows';
import type { Made } from './steps';
import type { First } from './when';

export type Told = Schemas['Import'];
const BYTES_MAX = 40 * 1024 * 1024;
const CHOSEN = 'usher.moving-columns';
const DATES = 'usher.moving-dates';
const KEPT_MAX = 500;
const COLUMNS_MAX = 500;

export class Moving {
  file = $state('');
  refused: 'old' | 'other' | 'large' | 'json' | undefined = $state();
  sheets: Sheet[] = $state.raw([]);
  sheet = $state(0);
  header = $state(0);
  columns: (Column | '')[] = $state.raw([]);
  page: CodePage | undefined = $state();
  first: First | undefined = $state();
  /** What the user chose for shows in the file. */
  private chosen: Record<string, string> = $state.raw({});
  /** The new dates by show, from their creation until the import is finished or abandoned. */
  created: Record<string, string> | undefined = $state.raw();
  /** What the user has said about what the file leaves open. */
  answers: Answers = $state.raw({});
  /** What tickets without a price cost. */
  unpriced: 'list' | 'free' | undefined = $state();
  /** The sheets of this file that have been imported. */
  imported: number[] = $state.raw([]);
  leaveOut = $state(false);
  done: { tickets: number; made: Made[] } | undefined = $state.raw();
  setup: Setup = $state.raw(new Setup(() => this.wanted));
  readonly house = organization() ?? '';
  readonly journal = new Journal(`usher.moving-made.${this.house}`);
  readonly work = new Work();
  readonly trial = new Trial<Told>();
  private bytes: ArrayBuffer | undefined;
  private hasLeft = false;

  readonly lines = $derived(this.sheets[this.sheet]?.lines ?? []);
  readonly names = $derived(this.lines.find(({ line }) => line === this.header)?.cells ?? []);
  readonly rows = $derived(this.lines.filter(({ line }) => line > this.header));
  private readonly entries = $derived(entriesOf(this.columns, this.names, this.rows));
  readonly review = $derived(reviewOf({ ...this.sheets[this.sheet], lines: this.lines, header: this.header, columns: this.columns, entries: this.entries }, this.answers));
  readonly otherSheets = $derived(this.sheets.map((of, index) => ({ ...of, index })).filter(({ index }) => index !== this.sheet && !this.imported.includes(index)));
  private readonly all = $derived(showsIn(this.review.sold, this.first));
  readonly tooManyShows = $derived(this.all.length > IMPORTED_SHOWTIMES_MAX);
  readonly shows: Show[] = $derived(this.tooManyShows ? [] : this.all);
  readonly dates = $derived(this.setup.dates.filter(({ state }) => state !== 'cancelled'));
  /** For each show what was chosen for an earlier file, otherwise the best guess. */
  private readonly suggestions: Record<string, string> = $derived.by(() => {
    const here = this.setup.dates.map((of): Here => ({
      id: of.id, title: of.title, venue: of.venue_name, at: of.local_starts_at.slice(0, 16), utc: `${new Date(of.starts_at).toISOString().slice(0, 16)}Z`, cancelled: of.state === 'cancelled',
    }));
    const guesses = suggested(this.shows, here, this.setup.catalogue.venues.map(({ name }) => name), new Date().toISOString().slice(0, 10));
    const [before, ids] = [stored<Record<string, string>>(DATES, {}), new Set([NONE, ...this.dates.map(({ id }) => id)])];
    return Object.fromEntries(this.shows.map(({ text }, i) => [text, (ids.has(before[text] ?? '') ? before[text] : guesses[i]) ?? '']));
  });
  /** For each show the id of its date, `NONE` or `CREATE`; empty until it is chosen. */
  readonly matched: Record<string, string> = $derived({ ...this.suggestions, ...this.chosen, ...this.created });
  readonly open = $derived(this.shows.filter(({ text }) => !this.matched[text]));
  private readonly included = $derived(this.shows.filter(({ text }) => this.matched[text] !== NONE));
  readonly tickets = $derived(this.included.reduce((sum, show) => sum + show.tickets, 0));
  readonly ticketsLeftOut = $derived(this.shows.reduce((sum, show) => sum + show.tickets, 0) - this.tickets);
  /** The shows to create. None above the limit, so that no time is spent on their plans and prices. */
  readonly wanted: Show[] = $derived(this.tickets > IMPORTED_TICKETS_MAX ? [] : this.shows.filter(({ text }) => this.matched[text] === CREATE));
  readonly hasPlace = $derived((['place', 'seat', 'section'] as Column[]).some((column) => this.columns.includes(column)));

  async take(file: File): Promise<void> {
    if (this.created) await this.abandon();
    else this.journal.stayed = undefined;
    Object.assign(this, { file: file.name, refused: undefined, sheets: [], imported: [], page: undefined, done: undefined, chosen: {}, first: undefined, leaveOut: false, setup: new Setup(() => this.wanted) });
    this.trial.ask();
    if (file.size > BYTES_MAX) return void (this.refused = 'large');
    [this.bytes] = await Promise.all([file.arrayBuffer(), this.setup.load()]);
    const [first, second] = new Uint8Array(this.bytes);
    // `PK`, or what Excel wrote before 2007.
    if ((first === 0x50 && second === 0x4b) || (first === 0xd0 && second === 0xcf)) {
      const { sheetsOf } = await import('../venues/sheets');
      try {
        this.sheets = await sheetsOf(this.bytes, { withHidden: true });
      } catch (error) {
        this.refused = (error as NotASheet).why ?? 'other';
        return;
      }
      // Of several sheets the one whose lines are tickets: it knows the most columns.
      const known = ({ lines, hidden }: Sheet) => {
        if (hidden) return -1;
        const header = headerOf(lines, MEANT);
        return new Set(columnsIn(lines.find(({ line }) => line === header)?.cells ?? [], this.remembered()).filter(Boolean)).size;
      };
      this.choose(this.sheets.reduce((best, one, i) => (known(one) > known(this.sheets[best] as Sheet) ? i : best), 0));
    } else this.read();
  }

  /** Reads the text, in a code page if one was chosen. */
  read(chosen?: CodePage): void {
    if (!this.bytes) return;
    const { text, page } = textOf(this.bytes, language(), chosen);
    if (isBinary(text)) return void (this.refused = 'other');
    this.page = page;
    const isJson = /^\s*[{[]\s*["{[]|\{\s*"event"\s*:/.test(text.slice(0, 500));
    const lines = isJson ? tableOfPretix(text) : tableOf(text, MEANT);
    if (!lines || (lines.length < 2 && !isNamed(lines, MEANT))) return void (this.refused = isJson ? 'json' : 'other');
    this.sheets = [{ name: '', lines }];
    this.choose(0);
  }

  choose(sheet: number): void {
    this.sheet = sheet;
    // Sheets that name no show are usually for different dates.
    this.chosen = {};
    this.headed(headerOf(this.lines, MEANT));
  }
  /** After an import, goes on with another sheet of the same file. */
  async continueWith(sheet: number): Promise<void> {
    const setup = new Setup(() => this.wanted);
    await setup.load();
    Object.assign(this, { imported: [...this.imported, this.sheet], done: undefined, chosen: {}, leaveOut: false, setup });
    this.choose(sheet);
  }
  /** The names of the columns are in this line; 0: there are none. */
  headed(line: number): void {
    this.header = line;
    const width = this.lines.reduce((most, { cells }) => Math.max(most, Math.min(cells.length, COLUMNS_MAX)), 0);
    const found = columnsIn(this.names, this.remembered(), this.rows);
    this.columns = Array.from({ length: width }, (_, i) => found[i] ?? '');
    [this.answers, this.unpriced] = [{}, undefined];
    this.ask();
  }
  /** A field is this column, and unless it is about the status, no other is. It is so for the next file as well. */
  map(field: number, column: Column | ''): void {
    const before = this.columns;
    this.columns = before.map((of, i) => (i === field ? column : of === column && !REPEATABLE.some((one) => one === of) ? '' : of));
    const chosen = Object.entries({ ...this.remembered(), ...Object.fromEntries(this.names.flatMap((name, i) => (squeezed(name) && before[i] !== this.columns[i] ? [[squeezed(name), this.columns[i] ?? '']] : []))) });
    store(CHOSEN, Object.fromEntries(chosen.slice(-KEPT_MAX)));
    // Answers about prices and quantities were about the columns that had them before.
    const isAboutAmounts = [before[field], column].some((of) => of === 'price' || of === 'quantity' || of === 'order');
    if (isAboutAmounts) this.unpriced = undefined;
    this.answer({ ...(isAboutAmounts && { priceFor: undefined, quantityFor: undefined }), ignored: [...(this.answers.ignored ?? []).filter((at) => at !== field), ...(column ? [] : [field])] });
  }
  private remembered = (): Remembered<Column> => stored<Remembered<Column>>(CHOSEN, {});

  answer(change: Answers): void {
    this.answers = { ...this.answers, ...change };
    this.ask();
  }
  /** Lines with these statuses are sold tickets, or are not. */
  count(statuses: string[], counts: boolean): void {
    this.answer({ statuses: { ...this.answers.statuses, ...Object.fromEntries(statuses.map((status) => [status, counts])) } });
  }
  /** A show in the file is this date here. */
  match(show: string, showtime: string): void {
    this.chosen = { ...this.chosen, [show]: showtime };
    this.remember({ [show]: showtime });
    this.ask();
  }
  /** A file that names no show says nothing about the next such file. */
  private remember(dates: Record<string, string>): void {
    store(DATES, Object.fromEntries(Object.entries({ ...stored<Record<string, string>>(DATES, {}), ...dates }).filter(([show]) => show).slice(-IMPORTED_SHOWTIMES_MAX)));
  }

  private send(preview: boolean): Promise<Told> {
    const tickets = this.included.flatMap(({ text, entries }) => entries.filter(isTicket).map((entry) => ticketOf(this.unpriced === 'free' && !entry.price ? { ...entry, price: '0' } : entry, this.matched[text]))).sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
    const body = { preview, leave_out: this.leaveOut, source: this.file.slice(0, 200), tickets };
    return given(client.POST('/api/v1/organizations/{organization}/imports', { params: { path: { organization: this.house } }, body }));
  }
  /** Has the server check the tickets, once each has a date. */
  ask(): void {
    this.trial.ask(this.open.length || this.wanted.length || !this.tickets || this.tickets > IMPORTED_TICKETS_MAX ? undefined : () => this.send(true));
  }

  /** Creates the missing dates, then has the tickets checked. */
  async create(): Promise<void> {
    this.hasLeft = false;
    // Somebody may have added some of them since the file was read.
    await this.setup.load();
    await this.setup.loadPlans();
    const { proposal, steps } = this.setup;
    if (proposal.gaps.length || this.review.open || this.open.length || this.hasLeft) return;
    if (!(await this.orAbandon(this.journal.create(steps)))) return this.abandon();
    this.created = { ...proposal.found, ...Object.fromEntries(this.journal.made.flatMap(({ id, shows = [] }) => shows.map((show) => [show, id]))) };
    if (this.tickets) this.ask();
    else this.finish(0);
  }
  async save(): Promise<void> {
    const sent = this.send(false);
    this.finish((await (this.created ? this.orAbandon(sent) : sent)).tickets);
  }
  /** From here on, what was created stays. */
  finish(tickets: number): void {
    this.done = { tickets, made: this.journal.made };
    this.remember(this.created ?? {});
    this.journal.keep();
    [this.created, this.journal.stayed] = [undefined, undefined];
  }

  /** Removes what was created, and goes back to the list of what would be. */
  async abandon(): Promise<void> {
    this.trial.ask();
    await this.journal.remove().finally(() => (this.created = undefined));
    await this.setup.load();
    this.ask();
  }
  private async orAbandon<T>(step: Promise<T>): Promise<T> {
    try {
      return await step;
    } catch (error) {
      // The first error is the one to show. The page lists whatever could not be removed.
      await this.abandon().catch(() => undefined);
      throw error;
    }
  }
  /** The user goes to another page. An import of tickets that has already been sent carries on. */
  leave(): void {
    this.hasLeft = true;
    this.journal.stop();
    if (this.created && !this.work.busy) void this.work.do(() => this.abandon());
  }
  /** The user is back, perhaps after adding a plan or a date. */
  async resume(): Promise<void> {
    if (!this.sheets.length || this.created) return;
    await this.setup.load();
    this.ask();
  }
}

let last: Moving | undefined;
/** What is under way. */
export function moving(): Moving {
  // Derived values stop updating when the component that created them is destroyed, so they get a root of their own.
  if (!last || last.done || last.house !== organization()) $effect.root(() => void (last = new Moving()));
  return last as Moving;
}
