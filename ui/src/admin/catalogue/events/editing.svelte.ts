//! An event while somebody writes it. What buyers cannot see is saved by itself; of a published event all that was changed stays in this
//! browser until it is published. Somebody else's changes of other fields come in; of the same field the page asks which counts.
//! Invariant: what was typed is on the cluster or in this browser.
import { client, drawn, given, type Schemas } from '$lib/api/client';
import { type Problem, problemOf } from '$lib/api/problem';
import { rename } from '$lib/navigation/router.svelte';
import { type Copy, copyOf, keepCopy } from '$domain/showtimes/unpublished';
import { addUsualExtras } from '$admin/catalogue/extras/event-extras';
import { changed, clean, EMPTY, type Field, FIELDS, type Fields, fieldsOf, lacks, merge, MIDDLE, part, sent } from './fields';

type Event = Schemas['Event'];
/** Between the last key and saving. */
const PAUSE_MS = 800;
/** Somebody else can be faster, but not so many times. */
const TRIES = 5;

export class Editing {
  /** None until it has a title. */
  id = $state('');
  state: Schemas['EventState'] = $state('draft');
  fields: Fields = $state(structuredClone(EMPTY));
  /** As the cluster has them. */
  private was: Fields = $state.raw(structuredClone(EMPTY));
  /** Fields that somebody else has changed as well, as they are there. */
  theirs: Partial<Fields> = $state.raw({});
  /** Fields that somebody else has changed while the page stood, and that are here by now. */
  come: Field[] = $state.raw([]);
  busy = $state(false);
  savedAt: string | undefined = $state();
  problem: Problem | undefined = $state.raw();
  /** What the cluster has; changes with each answer, for whoever looks at more than the fields. */
  version = $state('');
  /** Whether a new event has got the usual extras. If that fails, its page shows which it has. */
  gotUsualExtras = Promise.resolve(false);
  private timer: ReturnType<typeof setTimeout> | undefined;
  private queue: Promise<unknown> = Promise.resolve();
  /** The event that is being made: asked again under the same key, so that there is never a second one. */
  private making: { key: string; body: Schemas['EventBody'] } | undefined;
  private left = false;

  readonly changes: Field[] = $derived(changed(this.was, this.fields));
  readonly lacks = $derived(lacks(this.fields));
  readonly live = $derived(this.state === 'published');
  /** Fields for which somebody has to decide. */
  readonly both: Field[] = $derived(this.changes.filter((field) => field in this.theirs));

  /** Reads the event, and puts what this browser has of it on top. */
  async load(id: string): Promise<void> {
    const copy = copyOf(id) as Copy<Partial<Fields>> | undefined;
    if (id) {
      this.take(await read(id));
      this.id = id;
    }
    const mine = { ...this.was, ...copy?.mine };
    mine.images = await stillThere(mine.images, this.was.images);
    const come = merge({ ...this.was, ...copy?.was }, mine, this.was);
    this.fields = structuredClone(come.fields);
    this.theirs = part(this.was, [...come.both, ...((copy?.both ?? []) as Field[])]);
  }

  private take({ event, version }: Read): void {
    [this.was, this.state, this.version] = [fieldsOf(event), event.state ?? 'draft', version];
  }

  private mine = () => $state.snapshot(this.fields) as Fields;

  /** Looks whether somebody else has changed it; tries again what no node answered. */
  readonly look = async (): Promise<void> => {
    await this.next(async () => {
      if (this.id) await this.meet().catch(async (error) => {
        const problem = problemOf(error);
        // A draft is also not there for somebody whose session has ended: that is asked, and the page for signing in comes.
        if (problem.status === 404 && (await given(client.GET('/api/v1/account')).catch(() => undefined))) this.problem = problem;
      });
    });
    if (this.problem && !this.live && (!this.problem.status || this.problem.status >= 500)) await this.save();
  };

  private async meet(): Promise<void> {
    const now = await read(this.id);
    if (now.version === this.version) return;
    const theirs = fieldsOf(now.event);
    const { fields, both, taken } = merge(this.was, this.mine(), theirs);
    this.take(now);
    this.fields = fields;
    this.come = [...new Set([...this.come, ...taken])];
    this.theirs = part(theirs, [...new Set([...(Object.keys(this.theirs) as Field[]), ...both])]);
  }

  /** To be called after each change: keeps it here, and has it saved once nobody types. */
  typed(): void {
    const { changes } = this;
    keepCopy(this.id, changes.length ? { was: part(this.was, changes), mine: part(this.mine(), changes), both: this.both } : undefined);
    clearTimeout(this.timer);
    if (changes.length && !this.live) this.timer = setTimeout(() => void this.save(), PAUSE_MS);
  }

  /** Where two changed the same field: what is here counts, or what the other wrote. */
  decide(field: Field, mine: boolean): void {
    const { [field]: theirs, ...left } = this.theirs;
    if (!mine) this.fields = { ...this.fields, [field]: structuredClone(theirs) };
    this.theirs = left;
    this.typed();
  }

  /** Forgets what buyers do not see yet. */
  discard(): void {
    [this.fields, this.theirs, this.problem] = [structuredClone(this.was), {}, undefined];
  }

  /** Saves what can be saved; of a published event only what is `asked` for. Says whether that went well. */
  readonly save = (asked = false, state?: Schemas['EventState']): Promise<boolean> => {
    clearTimeout(this.timer);
    return this.next(async () => {
      if (this.live && !asked) return true;
      this.busy = true;
      try {
        this.problem = undefined;
        for (let left = TRIES; left && !(await this.send(asked, state)); left--);
      } catch (error) {
        this.problem = problemOf(error);
      }
      this.busy = false;
      return !this.problem && !this.both.length;
    });
  };

  /** One after the other. */
  private next<T>(what: () => Promise<T>): Promise<T> {
    const done = this.queue.then(what);
    this.queue = done.catch(() => undefined);
    return done;
  }

  /** Says whether that is done; not if somebody else was faster. */
  private async send(asked: boolean, state?: Schemas['EventState']): Promise<boolean> {
    // Somebody else may have published it meanwhile; and what two have changed is decided before buyers see any of it.
    if (this.live && (!asked || this.both.length)) return true;
    const held = new Set<Field>([...this.both, ...this.lacks.map((lack) => lack.field)]);
    const fields = this.changes.filter((field) => !held.has(field));
    const to = this.both.length || state === this.state ? undefined : state;
    if (!(this.id ? fields.length || to : fields.includes('title'))) return true;
    const mine = this.mine();
    try {
      if (fields.includes('images')) await this.point(mine.images);
      const body = { ...sent(mine, fields), ...(to && { state: to }) };
      if (!this.id) this.making ??= { key: drawn(), body: body as Schemas['EventBody'] };
      const request = this.making
        ? client.POST('/api/v1/events', { headers: { 'idempotency-key': this.making.key }, body: this.making.body })
        : client.PATCH('/api/v1/events/{event}', { params: { path: { event: this.id } }, headers: { 'if-match': `"${this.version}"` }, body });
      this.settle(await answered(request), mine, this.making ? [] : fields);
      return true;
    } catch (error) {
      const { status } = problemOf(error);
      if (status >= 400 && status < 500) this.making = undefined;
      if (status !== 412) throw error;
      await this.meet();
      return false;
    }
  }

  private settle(now: Read, mine: Fields, fields: Field[]): void {
    const isNew = !this.id;
    this.take(now);
    // What the server writes otherwise is taken, unless somebody has typed on.
    const typedOn = changed(mine, this.mine());
    const other = this.changes.filter((field) => fields.includes(field) && !typedOn.includes(field));
    if (other.length) this.fields = { ...this.fields, ...structuredClone(part(this.was, other)) };
    [this.savedAt, this.making] = [new Date().toISOString(), undefined];
    if (isNew) {
      keepCopy('');
      this.gotUsualExtras = addUsualExtras(now.event.id).catch(() => false);
      this.id = now.event.id;
      if (!this.left) rename(`/admin/event/${now.event.id}`);
    }
    this.typed();
  }

  /** What stays in view belongs to a picture, not to the event. */
  private async point(images: Fields['images']): Promise<void> {
    const at = (one: Fields['images'][number] | undefined) => JSON.stringify((one && clean('images', [one])[0]?.focus) ?? MIDDLE);
    for (const one of images.filter((image) => at(image) !== at(this.was.images.find((before) => before.image === image.image)))) {
      await given(client.PATCH('/api/v1/images/{image}', { params: { path: { image: one.image } }, body: { focus: one.focus ?? MIDDLE } }));
    }
  }

  /** The page is left: what can be saved is. */
  readonly leave = (): void => {
    this.left = true;
    if (this.changes.length) void this.save();
  };

  /** Hides a published event from buyers. What they did not see yet is saved then, as it is of a draft. */
  async withdraw(): Promise<void> {
    await this.next(async () => {
      await given(client.PATCH('/api/v1/events/{event}', { params: { path: { event: this.id } }, body: { state: 'archived' } }));
      await this.meet();
    });
  }

  /** Makes a draft with all that is written here; answers its id. */
  async copy(title: string): Promise<string> {
    const body = { ...sent(this.mine(), FIELDS), title } as Schemas['EventBody'];
    return (await given(client.POST('/api/v1/events', { body }))).id;
  }

  async remove(): Promise<void> {
    clearTimeout(this.timer);
    await this.queue;
    await given(client.DELETE('/api/v1/events/{event}', { params: { path: { event: this.id } } }));
    this.discard();
    keepCopy(this.id);
  }
}

type Read = { event: Event; version: string };
/** An answer with its version. What follows a dot in its tag is how its pictures are shown, which may change alone; a proxy may write
    more behind it. */
async function answered(asked: Promise<{ data?: Event; error?: unknown; response: Response }>): Promise<Read> {
  const event = await given(asked);
  return { event, version: /\d+(?:\.[i\d-]*\d)?/.exec((await asked).response.headers.get('etag') ?? '')?.[0] ?? '' };
}
const read = (id: string): Promise<Read> => answered(client.GET('/api/v1/events/{event}', { params: { path: { event: id } } }));

/** Pictures that nothing shows are forgotten after a day. */
async function stillThere(images: Fields['images'], shown: Fields['images']): Promise<Fields['images']> {
  const known = new Set(shown.map((one) => one.image));
  const there = await Promise.all(images.map((one) => known.has(one.image) || given(client.GET('/api/v1/images/{image}', { params: { path: { image: one.image } } })).then(() => true, (error) => problemOf(error).status !== 404)));
  return images.filter((_, at) => there[at]);
}
