<!-- New dates: ticked days, a run, or copies of others. What would be made is listed before it is made; each can be left out. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { store, stored, visit } from '$lib/api/storage';
  import { date, dayShort, list, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { grouped } from '$lib/components/group-by';
  import { Work } from '$lib/components/work.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { today } from '$admin/kit/time/days';
  import { Query } from '$admin/kit/query.svelte';
  import { pricesOf, type Priced, takenOver } from '$admin/catalogue/prices/sheet';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { type Clash, clashesWith, type Slot, takesPlace } from './clashes';
  import { commonest } from './commonest';
  import { BlockCopies, sendSeries, type Start } from './create-series';
  import { ticks, timesOf } from './slot-days';
  import { COPY_MARK, isGeneralAdmission, isNewest, offeredPlans } from './offered-plans';
  import { events, type Listed, listed, plansOf } from './reading';
  import { openingDay, skippedAmong, STARTS_MAX } from './schedule-rules';
  import Selling from './Selling.svelte';
  import { copied, type Form, made, type Series, sellingOf, USUAL, wallsOf } from './series';
  import When from './ShowtimeScheduleFields.svelte';
  import OnlyForFields from '$admin/catalogue/presales/OnlyForFields.svelte';
  import { groupOf, sharedHolders, sharedPresales } from '$admin/catalogue/presales/presale-form';
  import { addDays, clocksMove, daysBetween, minutesBetween, momentOf, wallOf } from '$admin/kit/time/wall';
  import { word } from 'texts:admin-dates';

  type Props = { event: Schemas['Event']; dates: Listed[]; venues: Schemas['Venue'][]; others: Slot[]; currency: string; /** Whether the form is shown. */ opened?: boolean; onmade: (count: number, priced: boolean) => void };
  let { event, dates, venues, others, currency, opened = $bindable(), onmade }: Props = $props();
  const WAIT_MS = 350;
  /** A year that has the same days of the week. */
  const SEASON = 364;
  const ROOM = 'room';

  const last = untrack(() => dates.findLast((of) => of.state !== 'cancelled'));
  const kept = `usher.dates.${untrack(() => event.id)}`;
  /** When most dates begin. */
  const usual = untrack(() => commonest(dates.map((of) => of.local_starts_at.slice(11, 16))) ?? '19:30');
  const runLength = $derived.by(() => {
    const of = dates.findLast(({ state }) => state !== 'cancelled');
    return of?.ends_at ? String(minutesBetween(of.starts_at, of.ends_at)) : undefined;
  });
  const fresh = (): Form => ({
    how: event.timed_entry ? 'slots' : 'days', days: [], day: '', until: '', rules: [{ time: usual, days: [] }], slots: { every: 30, first: '10:00', last: '17:00', days: [] }, of: event.id, shift: String(SEASON), first: '',
    venue: last?.venue ?? venues[0]?.id ?? '', plan: last?.plan ?? '', capacity: '', lasts: runLength ?? '120', selling: { ...USUAL }, now: false, without: [],
  });
  let form: Form = $state({ ...untrack(fresh), ...stored<Partial<Form>>(kept, {}, visit) });
  /** The event that this one has just been copied from. */
  const original = new URLSearchParams(here.query).get('copy');
  if (original && !last) untrack(() => Object.assign(form, { how: 'copy', of: original }));
  $effect(() => {
    if (runLength && runLength !== form.runLength) [form.lasts, form.runLength] = [runLength, runLength];
  });
  $effect(() => store(kept, $state.snapshot(form), visit));

  /** Whoever has dates comes for those more often than for new ones. */
  opened = untrack(() => !last || form.days.length > 0 || !!form.day || !!form.first);
  function choose(how: Form['how']): void {
    if (!last && (how === 'slots') !== (form.how === 'slots')) [form.plan, form.lasts] = how === 'slots' ? [ROOM, '60'] : [plans?.[0]?.id ?? ROOM, '120'];
    if (how === 'days' && form.how !== how) form.rules = form.rules.slice(0, 1);
    [opened, form.how] = [!opened || form.how !== how || !last, how];
  }

  const venue = $derived(venues.find((of) => of.id === form.venue));
  const zone = $derived(venue?.zone ?? 'UTC');
  const lastDay = $derived(dates.findLast(takesPlace)?.local_starts_at.slice(0, 10) ?? '');

  // The input is an object, so that a form that is reset reads the plans again: adding dates may have created one.
  const offered = new Query(() => (form.venue ? { of: form.venue } : undefined), async ({ of }) => {
    const found = await plansOf(of);
    const titles = found.some((one) => one.name.includes(COPY_MARK)) ? (await events().catch(() => [])).map((one) => one.title) : [];
    return offeredPlans(found.toReversed().filter((one) => !isGeneralAdmission(one) || dates.some((date) => date.plan === one.id)), dates.map((one) => one.plan), titles.filter((title) => title !== event.title));
  }, { onvalue: (found) => { if (form.plan !== ROOM && !found.some((one) => one.id === form.plan)) form.plan = found[0]?.id ?? ROOM; } });
  const plans = $derived(offered.current);
  const plan = $derived(plans?.find((of) => of.id === form.plan));
  const copyable = new Query(() => form.how === 'copy' || undefined, () => events(), { onvalue: (found) => {
    // There is nothing to copy here yet.
    if (!dates.length && form.of === event.id) form.of = found.find((of) => of.id !== event.id)?.id ?? event.id;
  } });
  const sources = $derived(copyable.value ?? []);
  const foreign = new Query(() => (form.how === 'copy' && form.of !== event.id ? form.of : undefined), (of) => listed({ event: of }));
  const source = $derived(form.of === event.id ? dates : (foreign.current ?? []));

  // ---- What would be made ----
  const firstDay = $derived(source[0] ? wallOf(source[0].starts_at, source[0].zone ?? 'UTC').slice(0, 10) : '');
  const isSeated = $derived(!!plan?.seats);
  const holders = $derived(form.holders ?? sharedHolders(dates.filter(takesPlace)));
  const categories = $derived(form.plan === ROOM ? [word('dates.room.name')] : (plan?.categories ?? []));
  /** Those of a date on the same plan; or what fits of the last one's; or none yet, for the page about prices. */
  const prices = $derived.by((): { of: Partial<Priced>; none: boolean } => {
    const near = dates.findLast((of) => of.plan === form.plan) ?? last;
    const pick = (of: Priced) => ({ price_tiers: of.price_tiers, ...(of.fees ? { fees: of.fees } : {}), ...(of.taxes ? { taxes: of.taxes } : {}) });
    if (near && near.plan === form.plan) return { of: pick(near), none: !near.price_tiers.some((tier) => tier.categories.length) };
    const fit = near && pricesOf(takenOver(near, categories));
    if (fit?.price_tiers.length) return { of: fit, none: false };
    return { of: { price_tiers: [{ id: 'price', name: categories[0] ?? word('dates.room.name'), price: { amount: 0, currency }, categories: [] }], fees: [], taxes: [] }, none: true };
  });
  const entered = $derived.by((): Series[] => {
    if (!opened) return [];
    if (form.how === 'copy') return copied(source, Number(form.shift) || 0, form.now ? 'on_sale' : 'draft');
    const stage = form.plan === ROOM ? Number(form.capacity) > 0 && { venue: form.venue, areas: [{ name: word('dates.room.name'), capacity: Number(form.capacity) }] } : plan && { plan: plan.id };
    const opens = form.selling.opens && momentOf(form.selling.opens, zone);
    const presales = sharedPresales(dates, opens);
    const series = stage && made(form, { ...stage, ...prices.of, ...sellingOf(form.selling, opens), ...(presales.length ? { presales } : {}), ...(holders.length ? { only_for: holders.map(groupOf) } : {}), state: form.now && !prices.none ? 'on_sale' : 'draft' });
    return series ? [series] : [];
  });
  const isTimed = $derived(!!event.timed_entry || form.how === 'slots' || (form.how === 'copy' && !dates.length && !!source[0]?.timed_entry));
  /** Moving a time slot that the clocks skip would double the capacity of a later one. */
  const skipped = $derived(entered.map(({ extra, showtime }) => (isTimed ? skippedAmong(extra, (showtime.zone as string | undefined) ?? zone) : [])));
  const all = $derived(entered.map((series, group) => ({ ...series, extra: series.extra.filter((wall) => !skipped[group]?.includes(wall)) })));
  const clockTimes = (walls: string[]) => list(walls.map((wall) => time(`${wall}Z`, 'UTC')));
  const venueOf = (one: Series) => (form.how === 'copy' ? (source.find((of) => of.plan === one.showtime.plan)?.venue ?? '') : form.venue);
  const peers = $derived(form.how === 'copy' ? [] : dates.filter((of) => of.venue === form.venue && takesPlace(of)));
  const blocked = $derived(peers.filter((of) => of.places.blocked));
  /** The latest date with the usual number of blocked seats. */
  const model = $derived.by(() => {
    const count = commonest(blocked.map((of) => of.places.blocked));
    return blocked.findLast((of) => of.places.blocked === count);
  });
  let wantsBlocks: boolean | undefined = $state();
  /** Blocks that few dates have are probably not meant for the whole run. */
  const carriesBlocks = $derived(wantsBlocks ?? blocked.length * 2 >= peers.length);
  type Coming = Start & { key: string; in?: Clash | undefined; isPast: boolean };
  const work = new Work();
  const blocks = new BlockCopies();
  let lacksBlocks = $state(false);
  let progress = $state({ done: 0, all: 0 });

  const preview = new Query(() => (all.length ? { series: all, known: others } : undefined), async ({ series, known }, signal): Promise<Coming[]> => {
    const found: (Start & Slot & { key: string })[] = [];
    for (const [group, one] of series.entries()) {
      const where = venueOf(one);
      for await (const part of sendSeries(event.id, one, true)) {
        if (signal.aborted) return [];
        found.push(...part.map((of) => ({ ...of, id: `${group} ${of.wall}`, key: `${group} ${of.wall}`, title: event.title, venue: where, plan: one.showtime.plan as string | undefined, timed: isTimed ? event.id : undefined })));
      }
    }
    // The event's earlier dates become time slots together with the new ones.
    const own = new Set(isTimed ? dates.map(({ id }) => id) : []);
    const clash = clashesWith([...known.map((of) => (own.has(of.id) ? { ...of, timed: event.id } : of)), ...found]);
    return found.map((of) => ({ ...of, in: clash(of), isPast: Date.parse(of.starts_at) < now() })).sort((a, b) => a.starts_at.localeCompare(b.starts_at));
  }, { waitMs: WAIT_MS });
  const coming = $derived((!preview.problem && preview.value) || []);
  const failed = $derived([offered, copyable, foreign, preview].find(({ problem }) => problem));

  /** Starts that the event already has at that venue. Adding them would sell the same seats twice, unless it has two halls. */
  const existing = $derived.by(() => {
    const taken = new Set(dates.filter(takesPlace).map((of) => `${of.venue} ${of.local_starts_at.slice(0, 16)}`));
    return new Set(all.flatMap((one, group) => {
      const where = venueOf(one);
      return one.extra.filter((wall) => taken.has(`${where} ${wall}`)).map((wall) => `${group} ${wall}`);
    }));
  });
  /** These are left out until they are ticked. */
  const doubtful = $derived(new Set([...existing, ...coming.filter((of) => of.isPast).map((of) => of.key)]));
  let wantedAnyway: string[] = $state.raw([]);
  const left = $derived(new Set([...form.without, ...[...doubtful].filter((key) => !wantedAnyway.includes(key))]));
  function include(keys: string[], isWanted: boolean): void {
    form.without = isWanted ? form.without.filter((key) => !keys.includes(key)) : [...form.without, ...keys];
    if (isWanted) wantedAnyway = [...wantedAnyway, ...keys.filter((key) => doubtful.has(key))];
  }
  const going = $derived(coming.filter((of) => !left.has(of.key)));
  const ticked = $derived(new Set(going.map((of) => of.key)));
  /** Time slots have a line for each day, and another for those of the day that clash or are past. */
  const lines = $derived([...grouped(coming, (of) => (isTimed ? `${form.how === 'slots' ? openingDay(of.wall, form.slots) : of.wall.slice(0, 10)} ${!of.in} ${of.isPast}` : of.key)).values()]);
  const clashes = $derived(going.filter((of) => of.in?.isCertain).length);
  /** Whether what is made can be sold at once. */
  const priced = $derived(form.how === 'copy' ? all.every((of) => (of.showtime.price_tiers as Priced['price_tiers']).some((tier) => tier.categories.length)) : !prices.none);
  const add = () => work.do(async () => {
    const [can, usualBlocks] = [priced, carriesBlocks ? model?.id : undefined];
    // Copies of a second hall's dates are not among the existing ones.
    const allowsDuplicates = form.how === 'copy' || wantedAnyway.some((key) => existing.has(key));
    const wanted = all.map((series, group) => ({ ...series, extra: series.extra.filter((wall) => !left.has(`${group} ${wall}`)) }));
    // After a failure the count goes on from what has been added.
    progress.all = wanted.reduce((n, { extra }) => n + extra.length, progress.done);
    try {
      if (isTimed && !event.timed_entry) await given(client.PATCH('/api/v1/events/{event}', { params: { path: { event: event.id } }, body: { timed_entry: true } }));
      await blocks.send();
      for (const [group, series] of wanted.entries()) {
        for await (const part of sendSeries(event.id, series, false, allowsDuplicates)) {
          progress.done += part.length;
          // Trying again after a failure must not add these twice.
          form.without = [...form.without, ...part.map(({ wall }) => `${group} ${wall}`)];
          for (const one of part) blocks.add(series.blocksOf?.[one.wall] ?? usualBlocks, one);
          await blocks.send();
        }
      }
      form = { ...form, days: [], day: '', until: '', first: '', without: [], holders: undefined };
      wantedAnyway = [];
      // The page about prices may come next: then nothing of this one goes on.
      store(kept, $state.snapshot(form), visit);
      opened = false;
      onmade(progress.done, can);
      progress = { done: 0, all: 0 };
    } finally {
      lacksBlocks = blocks.isPending;
    }
  });
</script>

<svelte:window onbeforeunload={(e) => { if (work.busy) e.preventDefault(); }} />
<section class="card" aria-labelledby="add">
  <header><h2 id="add">{word('dates.add')}</h2>
    <span class="either push" role="group" aria-labelledby="add">{#each ['days', 'run', 'slots', 'copy'] as const as how (how)}<button type="button" aria-pressed={opened && form.how === how} onclick={() => choose(how)}>{word(`dates.how.${how}`)}</button>{/each}</span></header>
  {#if opened}<form class="in stack" onsubmit={(e) => { e.preventDefault(); void add(); }}>
    {#if form.how === 'copy'}
      <div class="run">
        <label class="field"><span>{word('dates.copy.of')}</span><select bind:value={form.of}><option value={event.id}>{event.title}</option>{#each sources.filter((of) => of.id !== event.id) as of (of.id)}<option value={of.id}>{of.title}</option>{/each}</select></label>
        <label class="field"><span>{word('dates.copy.first')}</span><input type="date" bind:value={() => form.first || (firstDay && addDays(firstDay, Number(form.shift) || 0)), (day) => { if (day && firstDay) [form.first, form.shift] = [day, String(daysBetween(firstDay, day))]; }} /></label>
        <label class="field"><span>{word('dates.copy.shift')}</span><input type="number" min="-3650" max="3650" bind:value={() => form.shift, (days) => { [form.shift, form.first] = [String(days ?? ''), '']; }} /></label>
      </div>
      <p class="small dim">{source.length ? word(Number(form.shift) % 7 ? 'dates.copy.other' : 'dates.copy.same', { n: source.length }) : word('dates.copy.none')} {source.length ? word('dates.copy.also') : ''}</p>
    {:else}
      <When bind:form from={lastDay > today(zone) ? lastDay : today(zone)} />
      <div class="run">
        <label class="field"><span>{word('dates.venue')}</span><select bind:value={form.venue}>{#each venues as of (of.id)}<option value={of.id}>{of.name}{of.city ? `, ${of.city}` : ''}</option>{/each}</select></label>
        <label class="field"><span>{word(plans && !plans.some((one) => one.seats) ? 'dates.admission' : 'dates.plan')}</span>
          <select bind:value={form.plan}>{#each plans ?? [] as of (of.id)}<option value={of.id}>{word(of.seats ? 'dates.plan.of' : 'dates.plan.people', { name: isNewest(of, plans ?? []) ? of.name : word('dates.plan.earlier', { name: of.name }), n: of.places })}</option>{/each}<option value={ROOM}>{word('dates.room')}</option></select></label>
        {#if form.plan === ROOM}<label class="field"><span>{word(isTimed ? 'dates.capacity.slot' : 'dates.capacity')}</span><input class="few" type="number" min="1" max="100000" required bind:value={() => form.capacity, (value) => (form.capacity = String(value ?? ''))} /></label>{/if}
        <label class="field"><span>{word('dates.lasts')}</span><input class="few" type="number" min="1" max="10080" bind:value={() => form.lasts, (value) => (form.lasts = String(value ?? ''))} /></label>
      </div>
      <div class="run"><label class="field"><span>{word('dates.opens')}</span><input type="datetime-local" bind:value={form.selling.opens} /><span class="hint">{word('dates.opens.hint', { zone })}</span></label></div>
      {#if model}<label class="check"><input type="checkbox" bind:checked={() => carriesBlocks, (to) => (wantsBlocks = to)} />{word(isSeated ? 'dates.blocks' : 'dates.blocks.places', { day: dayShort(model.starts_at, zone) })}</label>{/if}
      <OnlyForFields bind:chosen={() => holders, (to) => (form.holders = to)} isOptional />
      <details><summary>{word('dates.selling')}</summary><Selling bind:of={form.selling} {isSeated} /></details>
      {@const walls = wallsOf(form)}
      {#if !walls}<p class="note warn" role="status">{word('dates.too-many', { n: STARTS_MAX })}</p>
      {:else if !walls.length && form.how !== 'days' && form.day && form.until}<p class="dim" role="status">{word('dates.no-times')}</p>
      {:else if walls.length && form.plan === ROOM && !form.capacity}<p class="dim" role="status">{word('dates.no-capacity')}</p>{/if}
    {/if}

    {#if failed?.problem}<Refusal problem={failed.problem} retry={failed.reload} />{/if}
    {#if work.problem}<Refusal problem={work.problem} retry={add} />{/if}
    {#if lacksBlocks}<p class="note warn">{word('dates.blocks.failed')}</p>{/if}
    {#each grouped(skipped.flat(), (wall) => wall.slice(0, 10)) as [day, walls] (day)}
      <p class="note" role="status"><Filled text={word('dates.left-out', { n: walls.length, day: dayShort(day, 'UTC') })} times={clockTimes(walls)} /></p>
    {/each}
    {#if coming.length}
      <fieldset>
        <legend>{word('dates.preview', { zone: coming[0]?.zone ?? zone })}</legend>
        <!-- svelte-ignore a11y_no_noninteractive_tabindex: whoever has a keyboard alone scrolls it -->
        <ul class="plain coming" tabindex="0" aria-label={word('dates.preview', { zone: coming[0]?.zone ?? zone })}>
          {#each lines as line (line[0].key)}
            {@const [of, keys] = [line[0], line.map(({ key }) => key)]}
            {@const clocks = clocksMove((line.at(-1) ?? of).wall.slice(0, 10), of.zone)}
            <li data-coming={of.wall}>
              <label class="check"><input type="checkbox" {...ticks(ticked, keys)} onchange={(e) => include(keys, e.currentTarget.checked)} /><span class="num">{date(of.starts_at, of.zone, { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' })}, <Exact text={timesOf(line)} /></span></label>
              {#if line.length > 1}<span class="dim small">{word('dates.slots', { n: line.length })}</span>{/if}
              {#if existing.has(of.key)}<span class="tag bad">{word('dates.exists')}</span>
              {:else if of.isPast}<span class="tag bad">{word('dates.is-past')}</span>
              {:else if of.in}<span class="tag" class:bad={of.in.isCertain}>{word(of.in.isCertain ? 'dates.clash' : 'dates.beside', { title: of.in.title, time: `${dayShort(of.in.starts_at, of.in.zone)}, ${time(of.in.starts_at, of.in.zone)}` })}</span>{/if}
              {#if of.odd}<span class="tag warn">{word(`dates.odd.${of.odd as 'skipped' | 'repeated'}`, { time: of.wall.slice(11) })}</span>{:else if clocks}<span class="tag">{word(clocks > 0 ? 'dates.clocks.on' : 'dates.clocks.back')}</span>{/if}
            </li>
          {/each}
        </ul>
      </fieldset>
    {/if}
    <div class="row">
      <button class="button main" disabled={work.busy || !going.length || !preview.isCurrent}>{going.length ? word(`dates.make${isTimed ? '.slots' : ''}${priced ? '' : '.next'}`, { n: going.length }) : word('dates.make.none')}</button>
      {#if !priced}<span class="small dim">{word('dates.unpriced.hint')}</span>{:else}<label class="check"><input type="checkbox" bind:checked={form.now} />{word('dates.now')}</label>{/if}
      {#if progress.all && (work.busy || progress.done)}<progress max={progress.all} value={progress.done} aria-labelledby="added"></progress><span id="added" role="status">{word('dates.progress', progress)}</span>{/if}
      <span class="warn" role="status">{clashes ? word('dates.clashes', { n: clashes }) : ''}</span>
    </div>
  </form>{/if}
</section>

<style>
  legend { padding: 0; margin-block-end: var(--s1); font-size: var(--t-xs); font-weight: 600; }
  header:last-child { border: 0; }
  .run { display: flex; flex-wrap: wrap; gap: var(--s3); align-items: end; }
  .run select { min-inline-size: 12rem; }
  .run input:not(.few) { inline-size: auto; }
  header .either { flex-wrap: wrap; }
  .few { inline-size: 6rem; }
  .coming { max-block-size: 16rem; overflow-y: auto; border: 1px solid var(--hair); border-radius: var(--r-control); padding-inline: var(--s3); display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 22rem), 1fr)); }
  .coming li { margin: 0; padding: 0; border: 0; display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--s3); }
  .coming .tag { white-space: normal; }
  .warn { color: var(--warn); }
  summary { min-block-size: var(--control); display: list-item; align-content: center; }
</style>
