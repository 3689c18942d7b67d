<!-- On an event's page: its passes. An event with a single performance cannot have any, and shows nothing. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { changeSubscription, readSubscriptions, type Subscription } from '$admin/shared/subscriptions/subscription';
  import PassEditDialog from './PassEditDialog.svelte';
  import SubscriptionSaleBadge from './SubscriptionSaleBadge.svelte';
  import { DATES_MIN } from './subscription-form';
  import { t } from 'texts:admin-passes';

  let { event, dates, isPublished }: { event: string; dates: Schemas['Showtime'][]; isPublished: boolean } = $props();
  const work = new Work();
  const passes = new Query(
    () => ({ event, isPublished }),
    async () => (await readSubscriptions({ event })).filter(({ pass }) => pass),
  );
  let editing: { saved?: Subscription } | undefined = $state.raw();

  const isOpen = ({ state, starts_at, timed_entry }: Schemas['Showtime']) =>
    Date.parse(starts_at) > now() && !timed_entry && state !== 'cancelled' && state !== 'postponed';
  const mayAdd = $derived(dates.filter(isOpen).length >= DATES_MIN);
  const canSell = (showtimes: string[]) =>
    isPublished && !dates.some(({ id, state }) => state === 'draft' && showtimes.includes(id));

  const putOnSale = ({ id }: Subscription) =>
    work.do(() => changeSubscription(id, { state: 'on_sale' }).then(passes.reload));
  async function close(): Promise<void> {
    await passes.reload();
    editing = undefined;
  }
</script>

{#if mayAdd || passes.value?.length}
  <section class="card" data-passes>
    <header>
      <h2>{t('setup.passes')}</h2>
      {#if mayAdd}
        <button class="button push" type="button" onclick={() => (editing = {})}>{t('setup.pass.add')}</button>
      {/if}
    </header>
    {#if passes.problem}<div class="in"><Refusal problem={passes.problem} retry={passes.reload} /></div>{/if}
    {#if work.problem}<div class="in"><Refusal problem={work.problem} /></div>{/if}
    <ul class="plain todo">
      {#each passes.value ?? [] as pass (pass.id)}
        {const isWaiting = $derived(pass.state === 'draft' && !canSell(pass.showtimes))}
        <li data-pass={pass.name}>
          <div class="what">
            <a id="pass-{pass.id}" href="/admin/subscription/{pass.id}"><strong>{pass.name}</strong></a>
            <SubscriptionSaleBadge subscription={pass} />
            <div class="small dim">
              {t('setup.pass.days', { n: pass.dates.length })} ·
              <Exact text={[...new Set(pass.prices.map(({ price }) => money(price, true)))].join(' / ')} /> ·
              {t('setup.pass.sold', { n: pass.season_tickets ?? 0 })}
            </div>
            {#if isWaiting}<div class="small">{t('setup.pass.waits')}</div>{/if}
          </div>
          {#if pass.state === 'draft' && !isWaiting}
            <button
              class="button main"
              type="button"
              aria-describedby="pass-{pass.id}"
              disabled={work.busy}
              onclick={() => putOnSale(pass)}
            >
              {t('setup.pass.sell')}
            </button>
          {/if}
          <button
            class="button"
            type="button"
            aria-describedby="pass-{pass.id}"
            onclick={() => (editing = { saved: pass })}
          >
            {t('setup.pass.edit')}
          </button>
        </li>
      {:else}<li class="small dim">{t('setup.passes.none')}</li>{/each}
    </ul>
  </section>
{/if}
{#if editing}
  {const { saved } = $derived(editing)}
  <PassEditDialog
    {saved}
    offered={dates.filter((one) => saved?.showtimes.includes(one.id) || (isOpen(one) && !saved?.season_tickets))}
    {canSell}
    onsaved={close}
    onno={() => (editing = undefined)}
  />
{/if}

<style>
  li {
    flex-wrap: wrap;
  }
  .what {
    flex: 1 1 12rem;
    min-inline-size: 0;
    overflow-wrap: anywhere;
  }
</style>
