<!-- The venues of the house, each with its seating plans, the newest version of each first. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { addressLine } from '$lib/components/postal-address';
  import { download, save } from '$lib/components/download';
  import { Work } from '$lib/components/work.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { isGeneralAdmission } from '$admin/catalogue/showtimes/offered-plans';
  import { dateOnly } from '$admin/kit/time/days';
  import Mark from '$admin/shared/example/Mark.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { playing } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import SeatingPlanThumbnail from './SeatingPlanThumbnail.svelte';
  import { csvOfPlan } from '$admin/shared/spreadsheets/table';
  import { type Kept, plansOf } from './trial.svelte';
  import VenueForm from './VenueForm.svelte';
  import { about, word } from './words';

  let { id }: { id: string } = $props();
  /** Of so many venues plans are asked at a time. */
  const BESIDE = 4;
  /** From so many venues on there is a field to find one. */
  const MANY = 6;

  let venues: Schemas['Venue'][] | undefined = $state.raw();
  let plans: Record<string, Kept[]> = $state({});
  /** How many dates to come have a plan. */
  let dates: Record<string, number> | undefined = $state.raw();
  let wanted = $state('');
  /** Plans whose earlier versions are shown. */
  let open: Record<string, boolean> = $state({});
  const work = new Work();
  /** A plan that is to be deleted. */
  let asks: Kept | undefined = $state.raw();

  const load = () => work.do(async () => {
    const of = organization();
    venues = await every((query) => given(client.GET('/api/v1/venues', { params: { query: { ...query, ...(of ? { organization: of } : {}) } } })));
    venues.sort((a, b) => a.name.localeCompare(b.name));
    await tick();
    const at = () => document.getElementById(here.hash.slice(1))?.scrollIntoView({ block: 'center' });
    at();
    const left = [...venues];
    await Promise.all(Array.from({ length: BESIDE }, async () => {
      for (let next = left.shift(); next; next = left.shift()) plans[next.id] = await plansOf(next.id);
    }));
    await tick();
    at();
    const counts: Record<string, number> = {};
    for (const { showtime: { plan } } of await playing()) if (plan) counts[plan] = (counts[plan] ?? 0) + 1;
    dates = counts;
  });
  onMount(() => void (id || load()));

  const found = $derived((venues ?? []).filter(({ name, city }) => `${name} ${city ?? ''}`.toLowerCase().includes(wanted.trim().toLowerCase())));
  /** Plans of one name are versions of one plan. */
  function versions(of: Kept[]): Kept[][] {
    const named = new Map<string, Kept[]>();
    for (const plan of of.toSorted((a, b) => Number(!!a.capacity_of) - Number(!!b.capacity_of))) named.set(plan.name, [...(named.get(plan.name) ?? []), plan]);
    return [...named.values()];
  }
  /** How many dates have one of these plans. */
  const used = (of: Kept[]) => of.reduce((all, { id: plan }) => all + (dates?.[plan] ?? 0), 0);
  const shown = (venue: string) => versions(plans[venue]?.filter((plan) => open[venue] || !isGeneralAdmission(plan)) ?? []).flatMap(([first, ...older]) =>
    first ? [{ plan: first, older: older.length, behind: isGeneralAdmission(first) ? 0 : used(older.filter((plan) => !plan.capacity_of)), old: false }, ...(open[first.id] ? older.map((plan) => ({ plan, older: 0, behind: 0, old: true })) : [])] : []);

  const remove = (plan: Kept) => work.do(async () => {
    await given(client.DELETE('/api/v1/plans/{plan}', { params: { path: { plan: plan.id } } })).finally(() => (asks = undefined));
    plans[plan.venue] = await plansOf(plan.venue);
  });
  const saveJson = (plan: Kept) => work.do(() => save(`/api/v1/plans/${plan.id}/export`, { accept: 'application/json' }, `${plan.name}.json`));
  const saveCsv = (plan: Kept) => work.do(async () => download(new Blob([csvOfPlan(await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: plan.id } } })))], { type: 'text/csv;charset=utf-8' }), `${plan.name}.csv`));
</script>

{#if id}
  <VenueForm {id} />
{:else}
  <Head title={word('venues')}><a class="button" class:main={!venues?.length} href="/admin/venues/new">{word('venues.new')}</a></Head>
  {#if work.problem}<Refusal problem={work.problem} retry={load} />{/if}
  {#if venues && venues.length > MANY}<div class="above"><label class="field"><span>{word('venues.find')}</span><input type="search" bind:value={wanted} /></label></div>{/if}
  <div class="stack">
    {#each found as venue (venue.id)}
      <section class="card" aria-labelledby={venue.id} data-venue={venue.id}>
        <header>
          <h2 id={venue.id}>{venue.name}</h2><Mark id={venue.id} />
          <span class="dim">{[addressLine(venue), venue.zone].filter(Boolean).join(' · ')}</span>
          <span class="acts push"><a href="/admin/venues/{venue.id}" aria-label={about('venues.change', venue.name)}>{word('venues.change')}</a><a href="/admin/venue/{venue.id}" aria-label={about('venues.notes', venue.name)}>{word('venues.notes')}</a></span>
        </header>
        {#if !plans[venue.id]}
          {#if !work.problem}<div class="in skeleton" aria-hidden="true"><div></div></div>{/if}
        {:else if shown(venue.id).length}
          <div class="table-scroll">
            <table class="list-table cards">
              <thead><tr><th class="grow" scope="col">{word('venues.plan')}</th><th class="n" scope="col">{word('venues.seats')}</th><th class="n" scope="col">{word('venues.standing')}</th><th class="n" scope="col">{word('venues.dates')}</th><th class="n wide-only" scope="col">{word('venues.made')}</th></tr></thead>
              <tbody>
                {#each shown(venue.id) as { plan, older, behind, old } (plan.id)}
                  <tr data-plan={plan.id} class:old>
                    <th class="whole" scope="row"><div class="plan"><SeatingPlanThumbnail plan={plan.id} /><div><a href="/admin/plan/{plan.id}">{plan.name}</a>{#if older} <button class="button quiet" type="button" aria-expanded={!!open[plan.id]} onclick={() => (open[plan.id] = !open[plan.id])}>{word('venues.older', { n: older })}</button>{/if}
                      {#if behind}<br /><a class="behind" href="/admin/plan-move/{plan.id}">{word('venues.behind', { n: behind })}</a>{/if}<br /><span class="acts"><a href="/admin/plan/{plan.id}" aria-label={about('venues.edit', plan.name)}>{word('venues.edit')}</a><a href="/admin/plan-move/{plan.id}" aria-label={about('venues.move', plan.name)}>{word('venues.move')}</a><button type="button" aria-label={word('venues.save.of', { name: plan.name, kind: 'CSV' })} onclick={() => saveCsv(plan)}>CSV</button><button type="button" aria-label={word('venues.save.of', { name: plan.name, kind: 'JSON' })} onclick={() => saveJson(plan)}>JSON</button>{#if dates && !dates[plan.id]}<button type="button" aria-label={about('venues.plan.delete', plan.name)} onclick={() => (asks = plan)}>{word('venues.plan.delete')}</button>{/if}</span></div></div></th>
                    <td class="n" data-name={word('venues.seats')}>{word('venues.n', { n: plan.seats })}</td>
                    <td class="n" data-name={word('venues.standing')}>{plan.places > plan.seats ? word('venues.n', { n: plan.places - plan.seats }) : '–'}</td>
                    <td class="n" data-name={word('venues.dates')}>{dates ? word('venues.n', { n: dates[plan.id] ?? 0 }) : ''}</td>
                    <td class="n wide-only" data-name={word('venues.made')}>{plan.created_at ? dateOnly(plan.created_at, venue.zone) : ''}</td>
                  </tr>
                {/each}
              </tbody>
            </table>
          </div>
        {:else if !plans[venue.id]?.length}
          <p class="in dim">{word('venues.plans.none')}</p>
        {/if}
        <footer class="row">
          <a class="button" class:main={venues?.length === 1 && plans[venue.id]?.length === 0} href="/admin/plan-generate/{venue.id}" aria-label={about('venues.generate', venue.name)}>{word('venues.generate')}</a>
          <a class="button" href="/admin/plan-import/{venue.id}" aria-label={about('venues.import', venue.name)}>{word('venues.import')}</a>
          <a class="button" href="/admin/plan/new?venue={venue.id}" aria-label={about('venues.draw', venue.name)}>{word('venues.draw')}</a>
          {#if plans[venue.id]?.length === 0}<a class="button" href="/admin/event/new">{word('venues.standing.go')}</a>{/if}
          {#if plans[venue.id]?.some(isGeneralAdmission)}<button class="button quiet" type="button" aria-expanded={!!open[venue.id]} onclick={() => (open[venue.id] = !open[venue.id])}>{word('venues.seatless')}</button>{/if}
        </footer>
      </section>
    {:else}
      {#if venues}
        <div class="card empty"><h2>{word(venues.length ? 'venues.found.none' : 'venues.none')}</h2>{#if !venues.length}<p>{word('venues.none.more')}</p>{/if}</div>
      {:else if !work.problem}
        <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
      {/if}
    {/each}
  </div>
{/if}
{#if asks}
  {@const plan = asks}
  <Confirm title={word('venues.delete.sure', { name: plan.name })} does={word('venues.plan.delete')} busy={work.busy} onyes={() => remove(plan)} onno={() => (asks = undefined)}><p>{word('venues.plan.delete.more')}</p></Confirm>
{/if}

<style>
  .card > header h2 { min-inline-size: 0; overflow-wrap: anywhere; }
  .card > p { margin: 0; }
  .plan { display: flex; align-items: center; gap: var(--s3); padding-block: var(--s1); overflow-wrap: anywhere; }
  .old .plan { padding-inline-start: var(--s5); }
  th .button { min-block-size: auto; font-weight: 400; }
  th .acts { flex-wrap: wrap; margin-inline-start: calc(-1 * var(--s2)); }
  .behind { font-weight: 400; }
  .plan > div { min-inline-size: 11rem; }
  .list-table .grow { inline-size: 99%; }
</style>
