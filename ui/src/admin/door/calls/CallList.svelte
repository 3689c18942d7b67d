<!-- Who has to be rung about a performance that was cancelled, postponed or moved, and what its customers have chosen. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { printSheet } from '$admin/door/front-of-house/print-sheet';
  import { Query } from '$admin/kit/query.svelte';
  import type { Shown } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import CallListItem from './CallListItem.svelte';
  import { changeInWords } from './outcomes';
  import { t } from 'texts:admin-calls';

  let { shown }: { shown: Shown } = $props();
  const EVERY_MS = 15_000;
  const PAGE = 50;
  const work = new Work();
  const most = $state({ ring: PAGE, no_contact: PAGE, by_email: PAGE, has_chosen: PAGE });
  const callList = new Query(
    () => shown.showtime.id,
    (showtime) => given(client.GET('/api/v1/showtimes/{showtime}/calls', { params: { path: { showtime } } })),
    { everyMs: EVERY_MS, isPaused: (): boolean => !!list && !list.changed_at },
  );
  const { value: list, problem } = $derived(callList);

  /** The list only gives the new seats, and at another venue those may read as before. */
  const hasNewPlaces = $derived(!!list?.items.some(({ new_places }) => new_places));
  const venue = new Query(
    () => (hasNewPlaces && shown.showtime.venue) || '',
    async (venue) => (venue ? given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue } } })) : undefined),
  );

  const having = (...statuses: Schemas['CallStatus'][]) =>
    list?.items.filter(({ status }) => statuses.includes(status)) ?? [];
  /** Those who have been rung keep their place, so that no row moves from under the pointer. */
  const toRing = $derived(having('to_ring', 'rung'));
  const unreachable = $derived(having('no_contact'));
  const change = $derived(changeInWords({ ...shown.showtime, title: shown.event.title, zone: shown.zone }));
  const hasOutcomes = $derived(list?.outcomes.some(({ outcome }) => shown.showtime.choice || outcome !== 'undecided'));

  async function tick(call: Schemas['Call'], box: HTMLInputElement): Promise<void> {
    const [path, rung] = [{ showtime: shown.showtime.id, call: call.id }, box.checked];
    await work.do(() =>
      given(client.PUT('/api/v1/showtimes/{showtime}/calls/{call}', { params: { path }, body: { rung } })),
    );
    if (work.problem) box.checked = !rung;
    await callList.reload();
  }
</script>

{#snippet rows(calls: Schemas['Call'][], name: keyof typeof most, isPaper = false)}
  <ul class="plain">
    {#each isPaper ? calls : calls.slice(0, most[name]) as call (call.id)}
      <CallListItem {call} zone={shown.zone} ontick={name === 'ring' ? (box) => tick(call, box) : undefined} />
    {/each}
  </ul>
  {#if !isPaper && calls.length > most[name]}
    <p><button class="button" type="button" onclick={() => (most[name] *= 4)}>{t('more')}</button></p>
  {/if}
{/snippet}

{#snippet whatChanged()}
  <p><strong>{change}</strong></p>
  {#if venue.value}
    {const { name, address, city } = $derived(venue.value)}
    <p><Filled text={t('calls.venue')} venue={[name, address, city].filter(Boolean).join(', ')} /></p>
  {/if}
  {#if shown.showtime.reason}<p>{shown.showtime.reason}</p>{/if}
{/snippet}

{#snippet people(isPaper = true)}
  {#if isPaper}{@render whatChanged()}{/if}
  {@render rows(toRing, 'ring', isPaper)}
  {#if unreachable.length}
    <p class="unreachable">
      <strong>{t('calls.no_contact', { n: unreachable.length })}.</strong>
      {t('calls.no_contact.hint')}
    </p>
    {@render rows(unreachable, 'no_contact', isPaper)}
  {/if}
{/snippet}

{#if problem}<Refusal {problem} retry={callList.reload} />{/if}
{#if list?.items.length}
  {const { counts, outcomes } = $derived(list)}
  {#if hasOutcomes}
    <h2 class="outcomes">{t('calls.outcomes')}</h2>
    <dl class="figures">
      {#each outcomes as { outcome, tickets, orders } (outcome)}
        <div>
          <dt>{t(`calls.outcome.${outcome}`)}</dt>
          <dd data-outcome={outcome}>{tickets}</dd>
          <dd>{t('calls.orders', { n: orders })}</dd>
        </div>
      {/each}
    </dl>
  {/if}
  <section class="card" data-calls>
    <header>
      <h2>{t('calls')}</h2>
      <span class="tag {counts.to_ring ? 'warn' : 'ok'}" role="status">
        {counts.to_ring ? t('calls.left', { n: counts.to_ring }) : t('calls.none')}
      </span>
      {#if toRing.length || unreachable.length}
        <button class="button push" type="button" onclick={() => printSheet(t('calls'), shown, people)}>
          {t('calls.print')}
        </button>
      {/if}
    </header>
    {@render whatChanged()}
    {#if counts.to_ring}<p class="dim">{t('calls.hint')}</p>{/if}
    {#if outcomes.some(({ outcome }) => outcome === 'automatic' || outcome === 'refunded')}
      <p class="dim">{t('calls.refunds.hint')}</p>
    {/if}
    {#if work.problem}<div class="in"><Refusal problem={work.problem} /></div>{/if}
    {@render people(false)}
    {#each ['by_email', 'has_chosen'] as const as status (status)}
      {#if counts[status]}
        <details>
          <summary>{t(`calls.${status}`, { n: counts[status] })}</summary>
          {@render rows(having(status), status)}
        </details>
      {/if}
    {/each}
  </section>
{/if}

<style>
  section {
    margin-block-end: var(--gap);
  }
  .outcomes {
    margin-block: 0 var(--s2);
  }
  ul,
  p {
    max-inline-size: none;
    margin: 0;
  }
  p,
  summary {
    padding: var(--s2) var(--s4);
  }
  .unreachable {
    background: var(--warn-soft);
  }
  details {
    border-block-start: 1px solid var(--hair);
  }
  summary {
    cursor: pointer;
  }
</style>
