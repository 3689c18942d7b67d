// A file of tickets on its way in: which performance is which, and what the server says of it. It outlives the page,
// so that nothing is lost when a session ends meanwhile.
import { client, given, type Schemas } from '$lib/api/client';
import { Work } from '$lib/components/work.svelte';
import { IMPORTED_SHOWTIMES_MAX, IMPORTED_TICKETS_MAX } from '$admin/kit/limits';
import { ListFile } from '$admin/imports/lists/list-file.svelte';
import { organization } from '$admin/shared/session/session.svelte';
import { Trial } from '$admin/catalogue/venues/trial.svelte';
import { entriesOf, isTicket, ticketOf } from '$admin/shared/spreadsheets/columns';
import { meaningsOf, nameCandidates, rememberColumns, ticketColumns, ticketMenu, TICKETS } from './ticket-file-format';
import { answered, type DoubtAnswers } from './doubts';
import { Journal } from './journal.svelte';
import { rememberMatches, suggestionsFor } from './showtime-matches';
import { type Answers, type Decided, reviewOf } from './review';
import { Setup } from './setup.svelte';
import { CREATE, NONE, type Show, showsIn } from './shows';
import type { Made } from './steps';
import type { First } from './when';

export type ImportResult = Schemas['Import'];

export class Moving extends ListFile {
  /** What the user chose for shows in the file. */
  private chosen: Record<string, string> = $state.raw({});
  /** The new dates by show, from their creation until the import is finished or abandoned. */
  created: Record<string, string> | undefined = $state.raw();
  /** What the user has said about what the file leaves open. */
  answers: Answers = $state.raw({});
  /** What tickets without a price cost. */
  unpriced: 'list' | 'free' | undefined = $state();
  /** Which lines are tickets from an earlier import, where the server cannot tell. */
  doubts: DoubtAnswers = $state.raw({ lines: [] });
  /** The sheets of this file that have been imported. */
  imported: number[] = $state.raw([]);
  leaveOut = $state(false);
  done: { result: ImportResult | undefined; made: Made[] } | undefined = $state.raw();
  setup: Setup = $state.raw(new Setup(() => this.wanted));
  readonly house = organization() ?? '';
  readonly journal = new Journal(`usher.moving-made.${this.house}`);
  readonly work = new Work();
  readonly trial = new Trial<ImportResult>();
  private hasLeft = false;

  readonly meanings = $derived(meaningsOf(this.columns));
  readonly review = $derived.by(() => {
    const { lines, header, meanings } = this;
    const names = lines.find(({ line }) => line === header)?.cells ?? [];
    const rows = lines.filter(({ line }) => line > header);
    const entries = entriesOf(meanings, names, rows);
    const ignored = this.columns.filter(({ isDismissed, asks }) => isDismissed || asks).map(({ at }) => at);
    const table = { ...this.sheets[this.sheet], lines, header, columns: meanings, entries };
    return reviewOf(table, { ...this.answers, ignored });
  });
  /** The columns, of which those that would change the tickets or the money are asked about if they are not read. */
  readonly doubted = $derived(
    this.columns.map((column) => ({
      ...column,
      asks: column.asks ?? this.review.suspects.find(({ at }) => at === column.at)?.suspected,
    })),
  );
  readonly otherSheets = $derived(
    this.sheets
      .map((of, index) => ({ ...of, index }))
      .filter(({ index }) => index !== this.sheet && !this.imported.includes(index)),
  );
  private readonly all = $derived(showsIn(this.review.sold, this.first));
  readonly tooManyShows = $derived(this.all.length > IMPORTED_SHOWTIMES_MAX);
  readonly shows: Show[] = $derived(this.tooManyShows ? [] : this.all);
  readonly dates = $derived(this.setup.dates.filter(({ state }) => state !== 'cancelled'));
  private readonly suggestions = $derived(suggestionsFor(this.shows, this.setup));
  /** For each show the id of its date, `NONE` or `CREATE`; empty until it is chosen. */
  readonly matched: Record<string, string> = $derived({ ...this.suggestions, ...this.chosen, ...this.created });
  readonly open = $derived(this.shows.filter(({ text }) => !this.matched[text]));
  readonly included = $derived(this.shows.filter(({ text }) => this.matched[text] !== NONE));
  readonly tickets = $derived(this.included.reduce((sum, show) => sum + show.tickets, 0));
  readonly ticketsLeftOut = $derived(this.shows.reduce((sum, show) => sum + show.tickets, 0) - this.tickets);
  /** The shows to create. None above the limit, so that no time is spent on their plans and prices. */
  readonly wanted: Show[] = $derived(
    this.tickets > IMPORTED_TICKETS_MAX ? [] : this.shows.filter(({ text }) => this.matched[text] === CREATE),
  );
  readonly asksFirst = $derived(!!this.first || this.shows.some(({ when }) => when.length > 1));
  readonly asksNames = $derived(
    this.tickets > 0 && this.answers.hasNames !== false && nameCandidates(this.columns).length > 0,
  );
  /** The number of questions about the file that staff have yet to answer. */
  readonly questions = $derived(
    this.review.open +
      this.columns.filter(({ asks }) => asks).length +
      Number(this.asksFirst && !this.first) +
      Number(this.asksNames),
  );

  constructor() {
    super(TICKETS, ticketMenu, ticketColumns);
  }

  override async take(file: File): Promise<void> {
    if (this.created) await this.abandon();
    else this.journal.stayed = undefined;
    this.tables = undefined;
    this.trial.ask();
    await this.startAfresh([]);
    await super.take(file);
  }
  /** After an import, goes on with another sheet of the same file. */
  async continueWith(sheet: number): Promise<void> {
    await this.startAfresh([...this.imported, this.sheet]);
    this.chooseSheet(sheet);
  }
  private async startAfresh(imported: number[]): Promise<void> {
    const setup = new Setup(() => this.wanted);
    await setup.load();
    Object.assign(this, { imported, done: undefined, leaveOut: false, setup });
  }

  override chooseSheet(sheet: number): void {
    // Sheets that name no show are usually for different dates.
    this.chosen = {};
    super.chooseSheet(sheet);
  }
  override chooseHeader(line: number): void {
    super.chooseHeader(line);
    [this.answers, this.unpriced] = [{}, undefined];
    this.ask();
  }
  override chooseMeaning(at: number, meaning: string): void {
    const before = this.columns;
    // Answers about prices and quantities were about the columns that had them before.
    const isAboutAmounts = [this.meanings[at] ?? '', meaning].some((one) =>
      ['price', 'paid_so_far', 'owes', 'quantity', 'order'].includes(one),
    );
    super.chooseMeaning(at, meaning);
    rememberColumns(this.columns.filter((column, nth) => column.meaning !== before[nth]?.meaning));
    if (isAboutAmounts) this.unpriced = undefined;
    const unanswered = { priceFor: undefined, quantityFor: undefined, owedFor: undefined, isDiscount: undefined };
    this.answer(isAboutAmounts ? unanswered : {});
  }
  override chooseFirst(first: First | undefined): void {
    super.chooseFirst(first);
    this.ask();
  }

  answer(change: Answers): void {
    this.answers = { ...this.answers, ...change };
    this.ask();
  }
  decide(statuses: string[], meaning: Decided): void {
    this.answer({
      statuses: { ...this.answers.statuses, ...Object.fromEntries(statuses.map((status) => [status, meaning])) },
    });
  }
  /** This column has the price, and the one that was taken for it has only what was paid so far. */
  oweRestOf(at: number): void {
    this.chooseMeaning(this.meanings.indexOf('price'), 'paid_so_far');
    this.chooseMeaning(at, 'price');
  }
  /** A show in the file is this date here. */
  match(show: string, showtime: string): void {
    this.chosen = { ...this.chosen, [show]: showtime };
    rememberMatches({ [show]: showtime });
    this.ask();
  }

  resolve(doubts: DoubtAnswers): void {
    this.doubts = doubts;
    this.check();
  }

  private send(preview: boolean): Promise<ImportResult> {
    const tickets = this.included
      .flatMap(({ text, entries }) =>
        entries
          .filter(isTicket)
          .map((entry) =>
            ticketOf(this.unpriced === 'free' && !entry.price ? { ...entry, price: '0' } : entry, this.matched[text]),
          ),
      )
      .sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
    const source = this.file?.name.slice(0, 200) ?? '';
    const body = { preview, leave_out: this.leaveOut, source, tickets: answered(tickets, this.doubts) };
    return given(
      client.POST('/api/v1/organizations/{organization}/imports', {
        params: { path: { organization: this.house } },
        body,
      }),
    );
  }
  /** The tickets are read differently now, so answers about earlier imports may no longer hold. */
  ask(): void {
    this.resolve({ lines: [] });
  }
  /** Has the server check the tickets, once each has a date. */
  check(): void {
    this.trial.ask(
      this.open.length || this.wanted.length || !this.tickets || this.tickets > IMPORTED_TICKETS_MAX
        ? undefined
        : () => this.send(true),
    );
  }

  /** Creates the missing dates, then has the tickets checked. */
  async create(): Promise<void> {
    this.hasLeft = false;
    // Somebody may have added some of them since the file was read.
    await this.setup.load();
    await this.setup.loadPlans();
    const { proposal, steps } = this.setup;
    if (proposal.gaps.length || this.questions || this.open.length || this.hasLeft) return;
    if (!(await this.orAbandon(this.journal.create(steps)))) return this.abandon();
    this.created = {
      ...proposal.found,
      ...Object.fromEntries(this.journal.made.flatMap(({ id, shows = [] }) => shows.map((show) => [show, id]))),
    };
    if (this.tickets) this.ask();
    else this.finish();
  }
  async save(): Promise<void> {
    const sent = this.send(false);
    // A refusal means that something has changed since the check, which may now have a question.
    if (!this.created) sent.catch(() => this.check());
    this.finish(await (this.created ? this.orAbandon(sent) : sent));
  }
  /** From here on, what was created stays. */
  finish(result?: ImportResult): void {
    this.done = { result, made: this.journal.made };
    rememberMatches(this.created ?? {});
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
