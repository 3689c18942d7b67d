<!-- Saves a plan as a version of its own. Before that it says what becomes of what is sold, for each date that plays in the version
     before; the preview of moving them follows. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { time } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { houseZone } from '$admin/kit/time/days';
  import type { Dated } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import MovePreview from '$admin/catalogue/venues/SeatingPlanMoveDialog.svelte';
  import { moveTo, takenIn } from './dates';
  import { copiesFor, withOwnCapacity } from './own-capacities';
  import { type Plan, write } from './plan';
  import { effectTold } from './told';
  import { compare, type Compared, type Effect, effects, prevents } from './used';
  import { word } from 'texts:admin-plan';

  type Props = { plan: Plan; venue: string; base: Schemas['Plan'] | undefined; dates: readonly Dated[]; onrename: (name: string) => void; onsaved: (plan: Schemas['Plan']) => void; onclose: (told?: string, moved?: readonly Dated[]) => void };
  const { plan, venue, base: from, dates: playing, onrename, onsaved, onclose }: Props = $props();
  // As they are when this opens: saving changes what the page shows.
  // svelte-ignore state_referenced_locally
  const [base, dates, path] = [from, playing, { venue }];
  const body = $derived(write(plan) as Record<string, never>);
  /** Labels and warnings that are named; all are counted. */
  const NAMED = 8;

  let looked: Schemas['Plan'] | undefined = $state.raw();
  let newer: Schemas['Plan'] | undefined = $state.raw();
  let compared: Compared | undefined = $state.raw();
  let happens: Effect[] = $state.raw([]);
  let saved: Schemas['Plan'] | undefined = $state.raw();
  let edits: Schemas['ShowtimeEdit'][] = $state.raw([]);
  let resized: Dated[] = $state.raw([]);
  let done = $state(0);
  const work = new Work();

  const look = () => work.do(async () => {
    looked = await given(client.POST('/api/v1/venues/{venue}/plans', { params: { path, query: { preview: true } }, body }));
    const all = await every((query) => given(client.GET('/api/v1/venues/{venue}/plans', { params: { path, query } })));
    newer = base && all.findLast((one) => one.id !== base.id && !one.capacity_of && one.name === base.name && Date.parse(one.created_at ?? '') > Date.parse(base.created_at ?? ''));
    if (!base?.id) return;
    resized = await withOwnCapacity(base.id, all);
    if (!dates.length && !resized.length) return;
    const { before, played } = await takenIn(base.id, dates, (count) => (done = count));
    const of = compare(plan, before);
    happens = effects(of, played);
    compared = of;
  });
  onMount(() => void look());

  const save = () => work.do(async () => {
    const made = saved ?? (await given(client.POST('/api/v1/venues/{venue}/plans', { params: { path }, body })));
    const [{ id }, of] = [made, compared];
    saved = made;
    onsaved(made);
    if (!id || !of || !base?.id) return close();
    const copies = await copiesFor(resized, base.id, id);
    edits = [...dates, ...resized].map((date) => moveTo(copies.get(date.showtime.plan ?? '') ?? id, date, of));
  });
  function close(changed: { id: string }[] = []): void {
    const moved = dates.filter(({ showtime }) => changed.some(({ id }) => id === showtime.id));
    onclose(!saved ? '' : changed.length ? word('plan.used.now', { n: changed.length }) : word('plan.saved'), moved);
  }
</script>

{#if saved && edits.length}
  <MovePreview plan={saved} {edits} lead={word('plan.use.lead')} ondone={close} onclose={close} />
{:else}
  <Confirm
    title={word(base ? 'plan.save.title' : 'plan.save.first')}
    does={compared ? word('plan.save.use', { n: dates.length + resized.length }) : word(base ? 'plan.save.yes' : 'plan.save.do')}
    busy={work.busy} ready={!!looked && (!dates.length || !!compared || !!work.problem)} onyes={save} onno={() => close()}>
    {#if !base}<label class="field"><span>{word('plan.name')}</span><input required maxlength="200" value={plan.name} onfocus={(e) => e.currentTarget.select()} onchange={(e) => onrename(e.currentTarget.value.trim() || plan.name)} /></label>{/if}
    <p>{base ? word(compared ? 'plan.save.next' : 'plan.save.more') : word('plan.save.new')}</p>
    {#if looked}<p>{word('plan.save.places', { n: looked.places })}{#if base && base.places !== looked.places}&nbsp;<span class="dim">{word('plan.save.before', { n: base.places })}</span>{/if}</p>{/if}
    {#if work.busy}<p role="status">{looked && dates.length ? word('plan.save.dates', { done, n: dates.length }) : word('plan.save.looks')}</p>{/if}
    {#if newer}<div class="note"><p><Filled text={word('plan.newer')} at={time(newer.created_at ?? '', houseZone)} /></p></div>{/if}
    {#if looked?.warnings?.length}<div class="note"><p>{word('plan.warnings')}</p><ul>{#each looked.warnings.slice(0, NAMED) as warning (warning)}<li>{warning}</li>{/each}</ul></div>{/if}
    {#each happens as effect (effect.kind)}
      <div class={['note', prevents(effect) && 'bad']} data-effect={effect.kind}>
        <p>{effectTold(effect)}</p><p class="dim">{effect.labels.slice(0, NAMED).join(' · ')}{effect.labels.length > NAMED ? ' …' : ''}</p>
        {#if effect.kind === 'renamed'}<p>{word('plan.renamed.more')}</p>{/if}
      </div>
    {/each}
    {#each compared?.called ?? [] as [now, old] (now)}<p>{word('plan.called', { old, now })}</p>{/each}
    {#if work.problem}<Refusal problem={work.problem} retry={looked ? undefined : look} />{/if}
  </Confirm>
{/if}

<style>
  .note { margin: 0; }
  ul { margin: 0; padding-inline-start: 1.2em; }
</style>
