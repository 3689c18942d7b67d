<!-- At the door: codes by camera, by a scanner that types, or by hand; a verdict that is seen, read, heard and felt; who is in. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import './verdict.css';
  import { client, drawn, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf, Refused } from '$lib/api/problem';
  import { device } from '$lib/api/storage';
  import { dayShort, time } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import UndoDialog from './AdmissionUndoDialog.svelte';
  import Attended from './Attended.svelte';
  import Briefing from './Briefing.svelte';
  import Camera from './Camera.svelte';
  import { scanOf } from './codes';
  import { ago } from './time-ago';
  import { accessName } from './access-label';
  import Find from './DoorSearchForm.svelte';
  import { type Outcome, outcomeOf, verdictOf } from './scan-outcome';
  import SeatLabel from './SeatLabel.svelte';
  import { oncePerSighting } from './repeat-scans';
  import DoorChoice from './DoorChoice.svelte';
  import { forgetDoor, keepDoorPage } from '$domain/offline/kept-door';
  import { forgetScans } from './late-scans';
  import { isAway, OfflineDoor } from './offline-door.svelte';
  import { type Shown, shown } from '$admin/shared/showtimes/programme';
  import { filesToRead } from './reader';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { american, oldReadings, readings } from './scanned';
  import { may, organization } from '$admin/shared/session/session.svelte';
  import { allowSound, signal } from './signal';
  import { ticketNumberOf } from './ticket-number';
  import { type Key as StaffKey, tell } from 'texts:admin';

  let { id }: { id: string } = $props();
  const COUNT_EVERY_MS = 2_000;
  const LAST = 6;
  /** Nobody stands at a door longer than this: then the list decides. */
  const PATIENCE_MS = 4_000;
  const GATE = 'usher.gate';
  const OWN_GATE = 'usher.own-gate';
  /** What a code says that was read as another than it is: on a keyboard with other letters, for example. */
  const MISREAD: string[] = ['verdict.forged', 'verdict.unreadable', 'verdict.not_listed', 'verdict.no.code'];

  type Found = Outcome & { scanned?: Schemas['Scanned'] };
  type Verdict = Found & { at: string; text: string };
  // The page is made anew for each showtime.
  // svelte-ignore state_referenced_locally
  const offline = new OfflineDoor(id);
  let one: Shown | undefined = $state.raw();
  let attendance: Schemas['Attendance'] | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  let refused: Problem | undefined = $state.raw();
  let verdicts: Verdict[] = $state.raw([]);
  let code = $state('');
  /** What the keys would have written that were pressed for it, were the keyboard an American one. */
  let keys = '';
  let way: Schemas['Way'] = $state('in');
  let gate = $state('');
  /** Without a name of its own, this door's scans could not be told from another's. */
  const ownGate = device.get(OWN_GATE) ?? tell('door.own', { code: drawn().slice(-4).toUpperCase() });
  let undoing: Pick<Outcome, 'ticket' | 'name' | 'pass' | 'type' | 'seat'> | undefined = $state.raw();
  let camera = $state(false);
  let busy = $state(false);
  let field: HTMLInputElement | undefined = $state();
  let clock = $state(Date.now());
  const n = (value: number) => new Intl.NumberFormat(language()).format(value);
  const last = $derived(verdicts[0]);
  const isTimed = $derived(!!one?.showtime.timed_entry);
  let panel: HTMLElement | undefined = $state();

  onMount(() => {
    gate = device.get(GATE) ?? '';
    device.set(OWN_GATE, ownGate);
  });
  repeat(COUNT_EVERY_MS, async () => {
    if (id) await count();
  });
  async function open(of: Shown): Promise<void> {
    const first = !one;
    one = of;
    if (!first) return;
    await tick();
    field?.focus();
  }
  let keeps = true;
  let kept = $state(false);
  /** Has this page open without a network, and read codes then. */
  async function putAside(): Promise<void> {
    keeps = false;
    kept = await keepDoorPage(await filesToRead().catch(() => []));
  }
  let asks = true;
  async function count(): Promise<void> {
    clock = Date.now();
    try {
      if (!one) {
        const kept = await offline.recall();
        if (kept) await open(kept);
      }
      if (asks) await open(await shown(id));
      asks = false;
      attendance = await given(client.GET('/api/v1/showtimes/{showtime}/attendance', { params: { path: { showtime: id }, query: isTimed ? { slots: 'day' } : {} } }));
      problem = undefined;
      if (one) await offline.heard(one, true);
      if (keeps && offline.ready) void putAside();
    } catch (error) {
      const of = problemOf(error);
      if (one && isAway(of)) await offline.heard(one, false);
      else if (of.status === 404 && one?.event.organization === organization()) {
        // It was deleted: nobody goes on by what this device kept of it.
        forgetScans(id);
        await forgetDoor(id);
        [one, problem] = [undefined, of];
      }
      else if (!attendance) problem = of;
    }
  }

  const seen = oncePerSighting(() => busy || !!undoing, scan);
  async function typed(event: Event): Promise<void> {
    event.preventDefault();
    allowSound();
    const [text, pressed] = [code, keys];
    code = keys = '';
    field?.focus();
    if (text.trim()) await scan(text, pressed);
    if (last?.offer) panel?.scrollIntoView({ block: 'center' });
  }
  /** One after the other: a scanner types the next code while the one before is being asked about, or the same once more. */
  let queue: Promise<void> = Promise.resolve();
  const asked = new Set<string>();
  function scan(text: string, pressed = '', what?: Schemas['ScanBody']): Promise<void> {
    if (!asked.has(text)) {
      asked.add(text);
      queue = queue.then(() => judge(text, pressed, what)).finally(() => asked.delete(text));
    }
    return queue;
  }
  async function judge(text: string, pressed: string, what?: Schemas['ScanBody']): Promise<void> {
    refused = undefined;
    let found: Found | undefined;
    busy = true;
    try {
      for (const reading of readings(text, pressed)) {
        const next = await decide(reading, what, !!what);
        const isRight = !MISREAD.includes(next.word);
        if (isRight || !found) found = next;
        if (isRight) break;
      }
      const number = ticketNumberOf(text);
      if (number) found = await decide(number, { ticket: number });
      // A code from another ticket system may look like a ticket number.
      for (const reading of !found || (number && !found.seat) ? oldReadings(text, pressed) : []) {
        const next = await decide(reading);
        if (!MISREAD.includes(next.word)) {
          found = next;
          break;
        }
      }
      found ??= { word: 'verdict.no.code', ok: false };
      verdicts = [{ ...found, at: new Date().toISOString(), text }, ...verdicts].slice(0, LAST);
    } catch (error) {
      refused = problemOf(error);
    }
    signal(!refused && !!found?.ok);
    busy = false;
  }
  /** What a node says of a code, or the list if none answers. */
  async function decide(text: string, what: Schemas['ScanBody'] = scanOf(text) ?? { code: text }, isVouchedFor = false): Promise<Found> {
    const body: Schemas['ScanBody'] = { ...(isTimed ? { slots: 'current' } : {}), way, ...what, gate: gate.trim() || ownGate };
    try {
      const scanned = await ask(body);
      const { ticket } = scanned;
      if (scanned.ok && ticket) offline.passed(ticket.id, body.way ?? way);
      void count();
      return { scanned, ...outcomeOf(verdictOf(scanned), body, { ticket: ticket?.id, label: ticket?.label, attributes: ticket?.seat?.attributes, generation: ticket?.generation, transferred: !!ticket?.holder, name: scanned.name, package_name: scanned.package_name, memberships: scanned.memberships, ticket_type_name: scanned.ticket_type_name ?? '', startsAt: isTimed ? ticket?.starts_at : undefined }) };
    } catch (error) {
      if (!offline.ready || !isAway(problemOf(error))) throw error;
      offline.away = true;
      const { word, ticket } = await offline.scan(text, body, body.way ?? way, isVouchedFor);
      return outcomeOf(word, body, offline.about(ticket ?? ''));
    }
  }
  /** Lets somebody through whom staff have found on the list, or have decided to admit after all. */
  async function pass(what: Schemas['ScanBody']): Promise<void> {
    allowSound();
    awaitScanner();
    await scan(what.ticket ?? what.code ?? '', '', what);
    if (refused || !last?.ok) panel?.scrollIntoView({ block: 'center' });
  }
  /** A hand scanner's Enter must not press a button again. On a phone the keyboard would cover the verdict. */
  function awaitScanner(): void {
    if (matchMedia('(pointer: fine)').matches) field?.focus({ preventScroll: true });
  }
  async function undo(headers: Record<string, string>): Promise<void> {
    const { ticket = '', name, pass, type, seat } = undoing ?? {};
    await offline.undo(ticket, headers);
    const undone: Verdict = { word: 'verdict.undone', ok: false, ticket, name, pass, type, seat, at: new Date().toISOString(), text: ticket };
    [verdicts, refused] = [[undone, ...verdicts].slice(0, LAST), undefined];
    void count();
    await closeUndo();
  }
  async function closeUndo(): Promise<void> {
    undoing = undefined;
    await tick();
    awaitScanner();
  }
  /** Whether nothing has passed or been undone with this ticket here since it was let in. */
  const canUndo = (one: Verdict) => one.word === 'verdict.admitted' && one === verdicts.find(({ ticket, ok, word }) => ticket === one.ticket && (ok || word === 'verdict.undone'));
  const signOf = ({ word, ok, offer }: Verdict) => (word === 'verdict.undone' ? '↺' : ok ? '✓' : offer ? '?' : '✕');
  /** Asks a node, unless it is known that none answers and there is a list to go on by. */
  async function ask(body: Schemas['ScanBody']): Promise<Schemas['Scanned']> {
    const nobody = () => new Refused({ code: 'unreachable', status: 0 });
    if (offline.ready && offline.away) throw nobody();
    const asked = given(client.POST('/api/v1/showtimes/{showtime}/scans', { params: { path: { showtime: id } }, body }));
    if (!offline.ready) return asked;
    return Promise.race([asked, new Promise<never>((_, fail) => setTimeout(() => fail(nobody()), PATIENCE_MS))]);
  }
  const keepGate = () => device.set(GATE, gate);
</script>

<svelte:window ononline={() => void count()} />
{#if !id}
  <DoorChoice />
{:else if problem}
  <Head title={tell('door')} />
  <Refusal {problem} retry={() => location.reload()} />
{:else if one}
  {@const { event, showtime, zone } = one}
  <Head title={event.title} window="{tell('door')}: {event.title}">
    {#snippet sub()}{dayShort(offline.opensAt ?? showtime.starts_at, zone)}, {#if isTimed}{tell('door.slots')}{:else}<Exact text={time(showtime.starts_at, zone)} />{/if}{/snippet}
    {#if attendance}<span class="num" data-attendance><strong>{n(attendance.inside)}</strong> {tell('door.inside')} · {tell('door.came', { n: attendance.came, all: attendance.tickets })}</span><a class="button" href="/admin/front-of-house/{id}">{tell('front_of_house')}</a>{/if}
  </Head>

  <div class="verdict" bind:this={panel} data-verdict={refused ? 'refused' : last && last.word !== 'verdict.undone' ? (last.ok ? 'ok' : last.offer ? 'ask' : 'no') : 'none'} data-list={offline.ready} class:old={busy} role="status" aria-live="assertive">
    {#if refused}<span class="form" aria-hidden="true">!</span><div><strong>{tell('verdict.not.asked')}</strong></div>
    {:else if last}
      {@const of = last.scanned}
      <span class="form" aria-hidden="true">{signOf(last)}</span>
      <div><strong>{tell(last.word)}</strong>
        {#if last.word === 'verdict.newer'}<span>{tell('verdict.newer.more')}</span>{/if}
        {#if last.pass}<span class="type" translate="no" data-pass>{last.pass}</span>{/if}
        {#if last.type && last.type !== last.seat}<span class="type" translate="no" data-type>{last.type}</span>{/if}
        {#if accessName(last.attributes)}<span class="type" data-access>{accessName(last.attributes)}</span>{/if}
        {#each last.memberships ?? [] as name, nth (nth)}<span class="type" translate="no" data-member>{name}</span>{/each}
        {#if last.slot}<span class="seat"><Filled text={tell('verdict.slot')} time={time(last.slot, zone)} /></span>{/if}
        {#if last.seat}<span class="seat" translate="no"><SeatLabel label={last.seat} /></span>{/if}
        {#if last.name}<span class="seat" translate="no" data-holder>{last.name}</span>{/if}
        {#if of?.since}<span><Filled text={tell('verdict.since')} time={time(of.since, one.zone)} />{of.gate ? `, ${of.gate}` : ''}</span>{/if}
        {#if of?.verdict === 'wrong_showtime' && of.ticket && !of.card}<span>{dayShort(of.ticket.starts_at, one.zone)}, <Exact text={time(of.ticket.starts_at, one.zone)} /></span>{/if}</div>
    {:else}<div><strong>{tell('door.ready')}</strong></div>{/if}
  </div>
  {#if last?.offer && !refused}{@const { label, scan: again } = last.offer}<button class="button wide offer" type="button" disabled={busy} onclick={() => pass(again)}>{tell(label)}</button>{/if}
  <p class="row next" class:has-offer={last?.offer}>
    {#if offline.away}<strong class="away" role="status">{tell('door.away')}</strong>
    {:else if may('sell')}<a class="button" href="/admin/sale/{offline.currentSlot ?? id}?door">{tell('door.sell')}</a>{/if}
    {#if last && !refused && canUndo(last)}<button class="button quiet push" type="button" disabled={busy} onclick={() => (undoing = last)}>{tell('door.undo')}</button>{/if}
  </p>
  {#if undoing}<UndoDialog about={[undoing.name, undoing.pass, undoing.type, undoing.seat]} run={undo} onno={closeUndo} />{/if}
  {#if refused}<Refusal problem={refused} />{/if}
  {#if kept && !offline.away}<p class="small dim" data-kept>{tell('door.kept')}</p>{/if}
  {#if offline.conflicts.length}
    <div class="note bad" role="alert" data-conflicts={offline.conflicts.length}><h2>{tell('door.conflicts')}</h2>
      <ul class="plain">{#each offline.conflicts as c}<li><span>{tell(`verdict.${c.verdict}` as StaffKey)}{#if c.since}: <Exact text={time(c.since, one.zone)} />{/if}{c.gate ? `, ${c.gate}` : ''}</span><span class={c.label ? '' : 'num number'} translate="no">{c.label ?? c.ticket}</span></li>{/each}</ul>
      <button class="button small" type="button" onclick={() => offline.seen()}>{tell('door.seen')}</button></div>
  {/if}
  <Briefing showtime={id} />

  <div class="tools">
    <div>
      {#if camera}<Camera old={offline.hasOld} oncode={seen} onend={() => (camera = false)} />
      {:else}<button class="button main wide" type="button" onclick={() => { allowSound(); camera = true; }}>{tell('camera.start')}</button>{/if}
      <!-- Below the camera, so that its picture stays where it is. -->
      {#if offline.away}<div class="note warn" role="status" data-away><p>{tell(offline.ready ? 'door.away.more' : 'door.away.none')}</p>
        {#if offline.at}<p data-list-age>{tell('door.list.age', { ago: ago(clock - offline.at) })}</p>{/if}</div>{/if}
      {#if offline.waiting.length}<p role="status" data-waiting={offline.waiting.length}>{tell('door.waiting', { n: offline.waiting.length })}</p>{/if}
      <Find door={offline} {zone} {way} hasSeats={!showtime.unnumbered} onundo={({ ticket, name, package_name: pass, ticket_type_name: type, label: seat }) => (undoing = { ticket, name, pass, type, seat })} onpass={({ ticket, generation }) => pass({ ticket, generation })} oncode={scan} />
    </div>
    <form class="stack" onsubmit={typed}>
      <label class="field"><span>{tell('door.code')}</span><input bind:this={field} bind:value={code} onkeydown={(e) => (keys += american(e))} oninput={() => code || (keys = '')} autocomplete="off" autocapitalize="none" spellcheck="false" enterkeyhint="go" /><span class="hint">{tell('door.code.hint')}</span></label>
      <div class="row"><button class="button">{tell('door.check')}</button>
        <label class="check"><input type="checkbox" checked={way === 'out'} onchange={(e) => (way = e.currentTarget.checked ? 'out' : 'in')} />{tell('door.out')}</label></div>
      <label class="field"><span>{tell('door.gate')}</span><input maxlength="64" autocomplete="off" placeholder={ownGate} bind:value={gate} onchange={keepGate} /></label>
    </form>
  </div>
  {#if verdicts.length > 1}
    <h2 class="rule">{tell('door.last')}</h2>
    <ol class="plain">{#each verdicts as v, nth (v.at + v.text)}<li><span class="num dim"><Exact text={time(v.at, one.zone)} /></span><span aria-hidden="true">{signOf(v)}</span><span id="scan-{nth}">{tell(v.word)}{v.seat ? `: ${v.seat}` : ''}{v.name ? `, ${v.name}` : ''}</span>
      {#if canUndo(v)}<button class="button quiet push" type="button" aria-describedby="scan-{nth}" onclick={() => (undoing = v)}>{tell('door.undo.short')}</button>{/if}</li>{/each}</ol>
  {/if}
  {#if attendance?.came}<Attended of={attendance} />{/if}
{:else}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}

<style>
  .offer { margin-block-end: var(--s4); }
  /* It keeps its height, so that the camera's picture does not jump with each scan. */
  .next { min-block-size: var(--control); max-inline-size: none; margin-block: calc(-1 * var(--s2)) var(--s2); }
  .away { flex: 1; color: var(--warn); line-height: 1.2; }
  [data-away] { margin-block-start: var(--s3); }
  .has-offer { min-block-size: 0; }
  .number { font-size: 0.9rem; overflow-wrap: anywhere; }
  .tools { display: grid; gap: var(--s5); grid-template-columns: minmax(0, 1fr); }
  @media (min-width: 800px) { .tools { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); } }
  .wide { inline-size: 100%; min-block-size: 64px; }
  li { display: flex; align-items: center; gap: var(--s3); padding-block: var(--s1); border-block-end: 1px solid var(--hair); }
</style>
