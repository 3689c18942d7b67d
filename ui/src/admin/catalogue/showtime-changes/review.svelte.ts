// Keeps the server's preview in step with a change, and applies exactly what it shows.
import { client, drawn, given, type Schemas } from '$lib/api/client';
import { loadReasons, type Problem, problemOf } from '$lib/api/problem';
import { setHasMailServer } from '$lib/i18n/words.svelte';
import { Latest } from '$admin/kit/latest';
import { type Decisions, isReinstated, type Row, withNewWarnings } from './preview-rows';

type Change = Schemas['ShowtimeChange'];
const TYPING_PAUSE_MS = 250;

export class Review {
  preview: Schemas['ChangePreview'] | undefined = $state.raw();
  decisions: Decisions = $state.raw({});
  problem: Problem | undefined = $state.raw();
  /** False while the preview on the page belongs to earlier input. */
  isCurrent = $state(false);
  isApplying = $state(false);
  wasOutdated = $state(false);
  /** A colleague has changed what this page read, so asking again with the same values cannot succeed. */
  readonly isStale = $derived(this.problem?.reason === 'changed-meanwhile');
  readonly included = $derived(this.preview?.showtimes.filter((row) => row.included) ?? []);

  #change: Change | undefined;
  readonly #latest = new Latest();
  #idempotencyKey = '';

  constructor(
    private readonly mayReinstate: boolean,
    private readonly intended?: Row['warnings'][number]['kind'],
  ) {}

  show(change: Change | undefined): void {
    this.#change = change;
    this.wasOutdated = false;
    this.refresh();
  }

  decide(rows: Row[], include: boolean): void {
    const made = rows.map((row) => [row.id, { include, seen: row.warnings }] as const);
    this.decisions = { ...this.decisions, ...Object.fromEntries(made) };
    this.refresh();
  }

  /** The presales that a performance is to have, if the change sets any. */
  presalesOf({ id }: Row): Schemas['Presale'][] | undefined {
    const patch = this.#change?.showtimes.find((edit) => edit.id === id)?.patch;
    return (patch as Pick<Schemas['Showtime'], 'presales'> | undefined)?.presales;
  }

  isTicked(row: Row): boolean {
    return this.isCurrent ? row.included : (this.decisions[row.id]?.include ?? row.included);
  }

  refresh(): void {
    const change = this.#change;
    this.problem = undefined;
    this.isCurrent = change?.showtimes.length === 0;
    if (!change?.showtimes.length) {
      this.preview = undefined;
      return this.#latest.cancel();
    }
    void this.#load(change, this.preview ? TYPING_PAUSE_MS : 0);
  }

  #load(change: Change, waitMs = 0): Promise<void> {
    const showtimes = change.showtimes.map((edit) => ({
      ...edit,
      include: this.decisions[edit.id]?.include ?? edit.include,
    }));
    return this.#latest.run({
      waitMs,
      read: async () => {
        const preview = await given(
          client.POST('/api/v1/showtime-changes/preview', { body: { ...change, showtimes } }),
        );
        if (preview.showtimes.some((row) => row.refusal)) await loadReasons();
        return preview;
      },
      onvalue: (preview) => this.#take(change, preview),
      onproblem: (problem) => (this.problem = problem),
    });
  }

  async #take(change: Change, preview: Schemas['ChangePreview']): Promise<void> {
    for (const row of preview.showtimes) row.warnings = row.warnings.filter(({ kind }) => kind !== this.intended);
    const undecided = withNewWarnings(preview.showtimes, this.decisions);
    if (undecided.length) {
      this.decisions = Object.fromEntries(Object.entries(this.decisions).filter(([id]) => !undecided.includes(id)));
      return this.#load(change);
    }
    // A page that has missed a colleague's cancellation would take it back with any patch of the state.
    const revived = preview.showtimes.filter((row) => row.included && isReinstated(row) && !this.decisions[row.id]);
    if (revived.length && !this.mayReinstate) return this.decide(revived, false);
    setHasMailServer(preview.has_mail_server);
    this.preview = preview;
    this.isCurrent = true;
    this.#idempotencyKey = drawn();
  }

  /** Returns the rows that were changed, or nothing if the server refused. */
  async apply(): Promise<Row[] | undefined> {
    if (!this.#change || !this.isCurrent || this.isApplying) return undefined;
    const rows = this.included;
    if (!rows.length) return rows;
    const edits = this.#change.showtimes.filter(({ id }) => rows.some((row) => row.id === id));
    const showtimes = edits.map(({ id, patch }) => ({ id, patch }));
    const body = { ...this.#change, showtimes, fingerprint: this.preview?.fingerprint };
    // With the same key, trying again after a lost answer gets that answer instead of "outdated".
    const headers = { 'idempotency-key': this.#idempotencyKey };
    this.isApplying = true;
    this.problem = undefined;
    try {
      await given(client.POST('/api/v1/showtime-changes', { body, headers }));
      this.isCurrent = false;
      return rows;
    } catch (error) {
      this.problem = problemOf(error);
      this.wasOutdated = this.problem.reason === 'preview-outdated';
      if (this.wasOutdated) this.refresh();
      return undefined;
    } finally {
      this.isApplying = false;
    }
  }
}
