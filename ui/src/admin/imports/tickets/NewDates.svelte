<!-- Where the new dates take place, and everything that would be created for them. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { date, list, money, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { zones } from '$admin/shared/plans/venue';
  import PlanOptions from './SeatingPlanOptions.svelte';
  import { BEST_FIT } from './choose-plan';
  import PriceBandFields from './PriceBandFields.svelte';
  import { CURRENCIES } from './pricing';
  import type { Hall } from './proposal';
  import type { Setup } from './setup.svelte';
  import { CREATE, keyOf } from './shows';
  import { counted, word } from './words';

  let { setup }: { setup: Setup } = $props();
  const work = new Work();
  const load = () => void work.do(() => setup.loadPlans());
  $effect(load);

  const { venues } = $derived(setup.catalogue);
  const { dates } = $derived(setup.proposal);
  const isTaken = (name: string) => venues.some((venue) => keyOf(venue.name) === keyOf(name));
  // A new venue with the name of an existing one would be that one, so it starts without a name.
  const chooseVenue = (hall: Hall, venue: string) => setup.choose(hall.key, { venue, name: isTaken(hall.text) ? '' : hall.text });
  const priced = ({ name, price, hidden }: Schemas['TicketType']) => `${name} ${money(price)}${hidden ? ` (${word('moving.hidden')})` : ''}`;
</script>

{#snippet named(name: string, isNew: boolean)}<Exact text={name} /> {#if isNew}<span class="small dim">({word('moving.new.mark')})</span>{/if}{/snippet}

{#if work.problem}<Refusal problem={work.problem} retry={load} />{/if}
<section class="card" aria-labelledby="where">
  <header><h2 id="where">{word('moving.where')}</h2></header>
  {#each setup.halls as hall (hall.key)}
    {@const { key, draft } = hall}
    {@const isDrafted = !!hall.venue && hall.plan === CREATE}
    {@const missing = [...new Set(dates.flatMap((of) => (of.hall.key === key && of.missingPlan) || []))]}
    <div class="in stack hall" role="group" aria-label={hall.text || undefined}>
      {#if hall.text}<h3><Exact text={hall.text} /></h3>{/if}
      <div class="fields">
        <label class="field"><span>{word('moving.column.venue')}</span>
          <select value={hall.venue} onchange={(e) => chooseVenue(hall, e.currentTarget.value)}>
            {#if !hall.venue}<option value="">{word('moving.pick')}</option>{/if}
            <option value={CREATE}>{word('moving.venue.new')}</option>
            {#each venues as { id, name } (id)}<option value={id}>{name}</option>{/each}
          </select>
        </label>
        {#if hall.venue === CREATE}
          <!-- While typing, "Studio" may still become "Studio 2", so an existing name only counts once the field is left. -->
          <label class="field"><span>{word('moving.venue.name')}</span><input maxlength="200" value={hall.name} oninput={({ currentTarget: { value: name } }) => isTaken(name) || setup.choose(key, { name })} onchange={(e) => setup.choose(key, { name: e.currentTarget.value })} /></label>
          <label class="field"><span>{word('moving.zone')}</span><select value={hall.zone} onchange={(e) => setup.choose(key, { zone: e.currentTarget.value })}>{#each zones(hall.zone) as zone (zone)}<option value={zone}>{zone.replaceAll('_', ' ')}</option>{/each}</select></label>
        {:else if hall.venue}
          <label class="field"><span>{word('moving.plan')}</span>
            <select value={hall.plan} onchange={(e) => setup.choosePlan(hall, e.currentTarget.value)}>
              {#if hall.plans.length > 1}<option value={BEST_FIT}>{word('moving.plan.best')}</option>{/if}
              <PlanOptions plans={hall.plans} />
              <option value={CREATE}>{word('moving.plan.new')}</option>
            </select>
          </label>
        {/if}
        {#each isDrafted && !draft.unreadable ? draft.areas : [] as { id, name, sold } (id)}
          <label class="field"><span>{word('moving.capacity', { name })}</span>
            <input type="number" required min={Math.max(sold, 1)} value={hall.capacities[id] || ''} oninput={(e) => setup.choose(key, { capacities: { ...hall.capacities, [id]: e.currentTarget.valueAsNumber } })} />
            {#if sold}<span class="hint">{word('moving.capacity.least', { n: sold })}</span>{/if}
          </label>
        {/each}
      </div>
      {#if hall.venue && missing.length}<div class="note warn"><p>{word('moving.plan.missing', { names: list(missing) })} <a href="/admin/venues">{word('moving.venues')}</a></p></div>{/if}
      {#if isDrafted && draft.unreadable}<div class="note bad"><p>{word('moving.plan.ids', { id: draft.unreadable })} <a href="/admin/venues">{word('moving.venues')}</a></p></div>
      {:else if isDrafted && draft.seats.length}<div class="note warn"><p>{word('moving.plan.partial', { n: draft.seats.length })}</p></div>{/if}
    </div>
  {/each}
</section>

<section class="card" aria-labelledby="new" data-new={dates.length}>
  <header><h2 id="new">{word('moving.new')}</h2></header>
  <div class="in stack">
    <p>{#if dates.length}<strong>{counted(setup.steps)}.</strong>{/if} {word('moving.new.more')}</p>
    <div class="fields">
      <label class="field"><span>{word('moving.currency')}</span>
        <select value={setup.currency} onchange={(e) => (setup.chosenCurrency = e.currentTarget.value)}>{#each new Set([...CURRENCIES, ...Intl.supportedValuesOf('currency')]) as code (code)}<option value={code}>{code}</option>{/each}</select>
        <span class="hint">{word('moving.currency.more')}</span>
      </label>
      {#if setup.shows.some(({ when }) => when.some((day) => !day.includes('T')))}<label class="field"><span>{word('moving.time')}</span><input type="time" required bind:value={setup.time} /></label>{/if}
    </div>
    <PriceBandFields {setup} />
  </div>
  {#if dates.length}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="table-scroll" tabindex="0" role="region" aria-label={word('moving.count.date', { n: dates.length })}>
      <table class="list-table cards">
        <thead><tr><th scope="col">{word('moving.start')}</th><th scope="col">{word('moving.column.event')}</th><th scope="col">{word('moving.column.venue')}</th><th scope="col">{word('moving.plan')}</th><th scope="col">{word('moving.prices')}</th></tr></thead>
        <tbody>
          {#each dates as { shows, starts_at, title, event, hall, plan, tiers, bands, unpriced } (shows[0])}
            {@const open = [...bands.map(({ category }) => category).filter((name) => !tiers.some((tier) => tier.categories.includes(name))), ...unpriced]}
            {@const when = `${date(starts_at, hall.zone, { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' })}, ${time(starts_at, hall.zone)}`}
            <tr>
              <th scope="row" class="whole"><Exact text={when} /></th>
              <td>{@render named(title, !event)}</td>
              <td>{@render named(hall.name, hall.venue === CREATE)}</td>
              <td class="whole" data-name={word('moving.plan')}>
                {#if plan === CREATE}{word('moving.plan.new')}
                {:else if hall.plans.length > 1}
                  <label class="field"><span class="vh">{word('moving.plan.of', { name: `${title}, ${when}` })}</span>
                    <select data-plan value={plan} onchange={(e) => setup.enter(shows[0] ?? '', { plan: e.currentTarget.value })}><PlanOptions plans={hall.plans} /></select>
                  </label>
                {:else}<Exact text={hall.plans[0]?.name ?? ''} />{/if}
              </td>
              <td class="whole">
                {#each tiers as { id, name, ticket_types: types } (id)}{#if types}<div><Exact text="{name}: {types.map(priced).join(' · ')}" /></div>{/if}{/each}
                {#if open.length}<div class="dim">{word('moving.unpriced', { names: list(open) })}</div>{/if}
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  {/if}
</section>

<style>
  .hall + .hall { border-block-start: 1px solid var(--hair); }
  h3 { font-size: inherit; }
  .in .fields { grid-template-columns: repeat(auto-fill, minmax(min(100%, 13rem), 1fr)); }
  .table-scroll { max-block-size: 28rem; overflow-y: auto; }
  .list-table td { padding-block: var(--s2); white-space: normal; }
  td .field { position: relative; margin: 0; min-inline-size: 9rem; max-inline-size: 14rem; }
</style>
