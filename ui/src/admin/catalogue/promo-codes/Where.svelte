<!-- What a voucher is good for: events, some of their dates, price groups, ticket types; and blocked seats that it opens. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { date } from '$lib/i18n/format';
  import { Query } from '$admin/kit/query.svelte';
  import { type Catalogue, toCome } from './catalogue.svelte';
  import type { Draft } from './voucher';
  import { word } from 'texts:admin-vouchers';

  type Showtime = Schemas['Showtime'];
  /** `sample` are the dates that it is good for, or some of them. */
  let { draft = $bindable(), catalogue, sample, was }: { draft: Draft; catalogue: Catalogue; sample: Showtime[]; was: string } = $props();
  /** Dates whose blocks are asked for. */
  const ASKED_MAX = 30;

  const when = (one: Showtime) => date(one.starts_at, one.zone ?? 'UTC', { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric', hour: 'numeric', minute: '2-digit' });
  const left = $derived(catalogue.events.filter((event) => !draft.picks.some((pick) => pick.event === event.id)));

  /** Names by id, those that were chosen among them though no date has them any more. Events may call the same thing differently. */
  function named(parts: { id: string; name: string }[], chosen: string[]): [string, string][] {
    const names = new Map<string, Set<string>>();
    for (const { id, name } of parts) names.set(id, (names.get(id) ?? new Set()).add(name));
    return [...chosen.filter((id) => !names.has(id)).map((id): [string, string] => [id, id]), ...[...names].map(([id, of]): [string, string] => [id, [...of].join(' / ')])];
  }
  const tiers = $derived(named(sample.flatMap((one) => one.price_tiers), draft.tiers));
  const kinds = $derived(sample.flatMap((one) => one.price_tiers.flatMap((tier) => tier.ticket_types ?? [])));
  const types = $derived(named(kinds.map((type) => ({ id: type.id, name: type.hidden ? word('vouchers.hidden', { name: type.name }) : type.name })), draft.types));

  const asked = $derived(draft.picks.length ? sample.filter(toCome).slice(0, ASKED_MAX) : []);
  const blocked = new Query(() => asked, (dates) =>
    Promise.all(dates.map(async (one) => {
      const items = await every((query) => given(client.GET('/api/v1/showtimes/{showtime}/blocks', { params: { path: { showtime: one.id }, query } }))).catch(() => [] as Schemas['Block'][]);
      return items.map((block) => ({ block, at: when(one) }));
    })));
  const blocks = $derived(blocked.value?.flat() ?? []);
  const count = (block: Schemas['Block']) => block.places.length + (block.areas ?? []).reduce((n, area) => n + area.quantity, 0);

  async function add(event: string): Promise<void> {
    if (!event) return;
    draft.picks = [...draft.picks, { event }];
    await catalogue.want([event]);
  }
</script>

<section class="card">
  <header><h2>{word('vouchers.part.where')}</h2></header>
  <div class="in stack">
    {#if !draft.picks.length}<p class="dim">{word('vouchers.where.any')}</p>{/if}
    {#each draft.picks as pick, i (pick.event)}
      {@const title = catalogue.titles[pick.event] ?? word('vouchers.gone')}
      {@const dates = (catalogue.dates[pick.event] ?? []).filter((one) => toCome(one) || pick.dates?.includes(one.id))}
      <fieldset class="pick" data-pick={title}>
        <legend class="strong">{title}</legend>
        <label class="check"><input type="radio" name="dates-{pick.event}" checked={!pick.dates} onchange={() => (draft.picks[i] = { event: pick.event })} /> {word('vouchers.dates.all')}</label>
        <label class="check"><input type="radio" name="dates-{pick.event}" checked={!!pick.dates} onchange={() => (draft.picks[i] = { event: pick.event, dates: [] })} /> {word('vouchers.dates.some')}</label>
        <button class="button quiet push" type="button" aria-label={word('vouchers.take', { event: title })} onclick={() => (draft.picks = draft.picks.filter((one) => one !== pick))}>{word('vouchers.take.short')}</button>
        {#if pick.dates}
          <div class="ticks">{#each dates as one (one.id)}<label class="check"><input type="checkbox" value={one.id} bind:group={pick.dates} /> {when(one)}</label>{:else}<p class="dim">{word('vouchers.no.dates')}</p>{/each}</div>
        {/if}
      </fieldset>
    {/each}
    {#if left.length}
      <label class="field"><span>{word('vouchers.add')}</span>
        <select value="" onchange={(e) => { void add(e.currentTarget.value); e.currentTarget.value = ''; }}><option value="">{word('vouchers.add.choose')}</option>{#each left as event (event.id)}<option value={event.id}>{event.title}</option>{/each}</select></label>
    {/if}
  </div>
</section>
<section class="card">
  <header><h2>{word('vouchers.part.tickets')}</h2></header>
  <div class="in stack">
    {#if tiers.length > 1 || types.length > 1}<p class="small dim">{word('vouchers.tick')}</p>{/if}
    {#if tiers.length > 1 || draft.tiers.length}<fieldset><legend class="strong">{word('vouchers.tiers')}</legend><div class="ticks">{#each tiers as [id, name] (id)}<label class="check"><input type="checkbox" value={id} bind:group={draft.tiers} /> {name}</label>{/each}</div></fieldset>{/if}
    {#if types.length > 1 || draft.types.length}<fieldset><legend class="strong">{word('vouchers.types')}</legend><div class="ticks">{#each types as [id, name] (id)}<label class="check"><input type="checkbox" value={id} bind:group={draft.types} /> {name}</label>{/each}</div></fieldset>{/if}
    <div><label class="check"><input type="checkbox" bind:checked={draft.unlocks} /> {word('vouchers.unlock')}</label><p class="small dim">{word('vouchers.unlock.hint')}</p></div>
  </div>
</section>
<section class="card">
  <header><h2>{word('vouchers.part.block')}</h2></header>
  <div class="in stack">
    {#if blocks.length || draft.block || was}
      <label class="field"><span>{word('vouchers.block')}</span>
        <select bind:value={draft.block}><option value="">{word('vouchers.block.none')}</option>
          {#if was && !blocks.some(({ block }) => block.id === was)}<option value={was}>{word('vouchers.block.kept')}</option>{/if}
          {#each blocks as { block, at } (block.id)}<option value={block.id}>{word('vouchers.block.one', { reason: block.reason || '–', n: count(block), date: at })}</option>{/each}</select>
        <span class="hint">{word('vouchers.block.hint')}</span></label>
    {:else}<p class="dim">{word(draft.picks.length ? 'vouchers.block.nothing' : 'vouchers.block.first')}</p>{/if}
  </div>
</section>

<style>
  fieldset { border: 0; padding: 0; margin-inline: 0; }
  .pick { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--s4); padding-block-end: var(--s3); border-block-end: 1px solid var(--hair); }
  .pick legend { float: left; inline-size: 100%; }
  .ticks { flex-basis: 100%; display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 15rem), 1fr)); max-block-size: 16rem; overflow-y: auto; }
</style>
