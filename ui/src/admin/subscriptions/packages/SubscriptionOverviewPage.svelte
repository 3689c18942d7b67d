<!-- One subscription or pass: its figures, its subscribers on the plan or as a list, and opening or closing its sales. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { locale, money, sum } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import { includedDates } from '$domain/subscriptions/offer';
  import ArchiveGapNotice from '$admin/shared/archive/ArchiveGapNotice.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { offersOf, sumOf } from '$admin/shared/desk/basket';
  import Head from '$admin/shared/navigation/Head.svelte';
  import ListExportButton from '$admin/imports/lists/ListExportButton.svelte';
  import PresaleSummary from '$admin/catalogue/presales/PresaleSummary.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import PackageShowtimeList from './PackageShowtimeList.svelte';
  import { LiveSubscription } from './live-seats.svelte';
  import SubscriptionSeatMap from './SubscriptionSeatMap.svelte';
  import SubscriptionSaleBadge from '$admin/catalogue/packages/SubscriptionSaleBadge.svelte';
  import SubscriberTable from './SubscriberTable.svelte';
  import {
    changeSubscription,
    isSoldAtDesk,
    pathOf,
    priceName,
    readSeasonTickets,
    spanOf,
    type Subscription,
  } from '$admin/shared/subscriptions/subscription';
  import SubscriptionTabs from './SubscriptionTabs.svelte';
  import { t } from 'texts:admin+admin-subscriptions';

  let { id }: { id: string } = $props();
  // The frame creates the page again for each subscription.
  // svelte-ignore state_referenced_locally
  const live = new LiveSubscription(id);
  const work = new Work();
  const sold = Query.of(() => readSeasonTickets({ package: id }));
  const tickets = $derived(sold.value);
  let asks: 'on_sale' | 'closed' | 'delete' | undefined = $state();

  const { subscription, house } = $derived(live);
  const isPass = $derived(!!subscription?.pass);
  /** The start of the keys of texts that differ for a pass. */
  const kind = $derived(isPass ? 'subs.pass' : 'subs');
  const parent = $derived(
    isPass
      ? { href: `/admin/event/${subscription?.dates[0]?.event}#event-more`, name: subscription?.dates[0]?.title ?? '' }
      : { href: '/admin/subscriptions', name: t('nav.packages') },
  );
  const hasPlan = $derived(!!house?.count);
  const showsList = $derived(new URLSearchParams(here.query).get('view') === 'list');
  const current = $derived(tickets?.filter(({ state }) => state !== 'ended') ?? []);
  const active = $derived(current.filter(({ state }) => state === 'active'));
  const free = $derived(house && live.version ? sumOf(offersOf(house).map((offer) => offer.free)) : undefined);
  const paid = $derived(
    (tickets ?? [])
      .flatMap(({ state, evenings }) => (state === 'pending' ? [] : evenings))
      .flatMap((evening) => (['refunded', 'resold', 'cancelled'].includes(evening.status) ? [] : evening.paid)),
  );
  const count = (n: number | undefined) => n?.toLocaleString(locale()) ?? '–';
  const at = (when: string) => dateTime(when, subscription?.dates[0]?.zone ?? 'UTC');

  async function confirm(): Promise<void> {
    if (asks === 'delete') {
      await given(client.DELETE('/api/v1/packages/{package}', pathOf(id)));
      go(parent.href, true);
    } else live.subscription = await changeSubscription(id, { state: asks });
    asks = undefined;
  }
  const exchangesOf = ({ exchanges: rule, prices: [first] }: Subscription): string =>
    !rule || !first
      ? t('subs.exchanges.events')
      : rule.fee
        ? t('subs.exchanges.paid', {
            max: rule.max ?? 0,
            free: rule.free ?? 0,
            fee: money({ ...first.price, amount: rule.fee }),
          })
        : t('subs.exchanges.up_to', { max: rule.max ?? 0 });
</script>

{#if subscription && tickets && (house || live.problem)}
  {const { name, dates, prices, problem, on_sale_from: from, on_sale_until: until } = $derived(subscription)}
  {const isOnSale = $derived(subscription.state === 'on_sale')}
  <Head title={name} back={may('manage') ? parent : undefined} state={subscription.state}>
    {#snippet sub()}<SubscriptionSaleBadge {subscription} /> <Exact text={spanOf(dates)} />{/snippet}
    {#if may('manage')}
      <a class="button" href={isPass ? parent.href : `/admin/subscriptions/${id}`}>{t(`${kind}.edit`)}</a>
      {#if active.length && !isPass}<ListExportButton
          path="/api/v1/packages/{id}/subscribers.csv"
          label={t('subs.export')}
          {work}
        />{/if}
      {#if active.length && !isPass}<a class="button" href="/admin/subscription/{id}?view=next">
          {t('subs.carry_over')}
        </a>{/if}
      <button
        class={['button', { main: !isOnSale }]}
        type="button"
        onclick={() => (asks = isOnSale ? 'closed' : 'on_sale')}
      >
        {t(isOnSale ? 'subs.do.closed' : 'subs.do.on_sale')}
      </button>
    {/if}
    {#if may('sell') && isSoldAtDesk(subscription)}<a class="button main" href="/admin/desk/{id}">
        {t('subs.sell')}
      </a>{/if}
  </Head>
  {#if !isPass}<SubscriptionTabs {id} current="tickets" />{/if}
  {#if work.problem}<Refusal problem={work.problem} />
  {:else if problem || (subscription.state === 'on_sale' && subscription.sale === 'unavailable')}<div
      class="note warn"
      data-problem
    >
      <p><strong>{t(`${kind}.problem`)}</strong><br />{problem ?? t('subs.problem.other')}</p>
    </div>{/if}
  {#if live.problem && subscription.home}<Refusal problem={live.problem} retry={() => location.reload()} />{/if}
  <dl class="figures">
    <div>
      <dt>{t(`${kind}.tickets`)}</dt>
      <dd data-sold>{count(active.length)}</dd>
      <dd>{t(`${kind}.subscribers`, { n: new Set(active.map(({ customer, order }) => customer ?? order)).size })}</dd>
    </div>
    <div>
      <dt>{t('subs.available')}</dt>
      <dd>{count(free)}</dd>
      <dd>{t('subs.available.more', { n: includedDates(subscription).length })}</dd>
    </div>
    <div>
      <dt>{t(`${kind}.value`)}</dt>
      <dd><Exact text={prices[0] ? money(sum(paid, prices[0].price.currency)) : '–'} /></dd>
      <dd>{t('subs.value.more')}</dd>
    </div>
    <div>
      <dt>{t('subs.ticket.ended')}</dt>
      <dd>{count(tickets.length - current.length)}</dd>
      {#if current.length > active.length}<dd>{t('subs.pending', { n: current.length - active.length })}</dd>{/if}
    </div>
  </dl>
  <ArchiveGapNotice />
  <div class="split">
    <section class="card">
      <header>
        <h2>{t(`${kind}.tickets`)}</h2>
        {#if hasPlan}
          <div class="either push">
            <button type="button" aria-pressed={!showsList} onclick={() => go(here.path, true)}>
              {t('subs.view.plan')}
            </button>
            <button type="button" aria-pressed={showsList} onclick={() => go(`${here.path}?view=list`, true)}>
              {t('subs.view.list')}
            </button>
          </div>
        {/if}
      </header>
      {#if house && hasPlan && !showsList}<SubscriptionSeatMap
          {live}
          {house}
          tickets={current}
        />{:else}<SubscriberTable {tickets} {kind} />{/if}
    </section>
    <div class="stack">
      <section class="slip">
        <h2>{t('subs.sales')}</h2>
        <dl class="prices">
          {#each prices as price (price)}
            <dt>{priceName(price)}</dt>
            <dd class="num"><Exact text={money(price.price)} /></dd>
          {/each}
        </dl>
        <dl class="pairs">
          {#if from}<dt>{t('subs.opens')}</dt>
            <dd><Exact text={at(from)} /><PresaleSummary of={subscription} zone={dates[0]?.zone ?? 'UTC'} /></dd>{/if}
          {#if until}<dt>{t('subs.ends')}</dt>
            <dd><Exact text={at(until)} /></dd>{/if}
          <dt>{t('subs.exchanges.title')}</dt>
          <dd>{exchangesOf(subscription)}</dd>
          <dt>{t('subs.resale.title')}</dt>
          <dd>{t(subscription.resale ? 'subs.resale.on' : 'subs.resale.off')}</dd>
        </dl>
        {#if !isPass}<p class="small dim">
            {t(subscription.continuing ? 'subs.continuing.on' : 'subs.one_season')}
          </p>{/if}
        <div class="row">
          <a class="button" href="/subscriptions/{id}" target="_blank">{t('subs.public')}</a>
          {#if may('manage') && !tickets.length}<button
              class="button stop"
              type="button"
              onclick={() => (asks = 'delete')}
            >
              {t(`${kind}.do.delete`)}
            </button>{/if}
        </div>
      </section>
      <PackageShowtimeList {dates} />
    </div>
  </div>
  {#if asks}
    <ActionDialog
      title={t(`subs.sure.${asks}`, { name })}
      does={t(asks === 'delete' ? `${kind}.do.delete` : `subs.do.${asks}`)}
      grave={asks === 'delete'}
      run={confirm}
      onno={() => (asks = undefined)}
    >
      <p>
        {asks === 'on_sale' && from && Date.parse(from) > Date.now()
          ? t('subs.sure.later', { when: at(from) })
          : t(asks === 'closed' ? `${kind}.sure.closed.more` : `subs.sure.${asks}.more`)}
      </p>
    </ActionDialog>
  {/if}
{:else if sold.problem || (live.problem && !subscription)}
  <Head title={t('nav.packages')} />
  <Refusal problem={sold.problem ?? live.problem!} retry={() => location.reload()} />
{:else}<div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>{/if}

<style>
  .prices {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s1) var(--s4);
    margin: 0;
  }
  .prices dt {
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  dd {
    margin: 0;
  }
  .prices dd {
    text-align: end;
  }
  .pairs {
    margin-block: var(--s3);
    padding-block-start: var(--s3);
    border-block-start: 1px solid var(--hair);
  }
  @media (max-width: 73.75em) {
    div.split {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
