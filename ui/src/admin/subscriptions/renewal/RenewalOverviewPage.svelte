<!-- A renewal at a glance: its phases and figures, the subscribers on the plan or as a list, and what is left to do. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money, percent } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import { includedDates } from '$domain/subscriptions/offer';
  import { type Form, newForm } from '$admin/catalogue/showtime-changes/change-form';
  import ShowtimeChangeDialog from '$admin/catalogue/showtime-changes/ShowtimeChangeDialog.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { every } from '$admin/shared/showtimes/programme';
  import ListExportButton from '$admin/imports/lists/ListExportButton.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import type { Subscription } from '$admin/shared/subscriptions/subscription';
  import SubscriptionTabs from '$admin/subscriptions/packages/SubscriptionTabs.svelte';
  import { addDays, wallOf } from '$admin/kit/time/wall';
  import RenewalDeadlinesDialog from './RenewalDeadlinesDialog.svelte';
  import RenewalExceptionList from './RenewalExceptionList.svelte';
  import { countOf, everybody, type Filter, FILTERS, isSettled, rateOf } from './renewal-figures';
  import type { LiveRenewal } from './live-renewal.svelte';
  import SeatRightDialog from './SeatRightDialog.svelte';
  import RenewalSeatMap from './RenewalSeatMap.svelte';
  import { discardRenewal, type Renewal, renewalLink, type Right, saveLetters } from './renewal';
  import SeatRightReseatDialog from './SeatRightReseatDialog.svelte';
  import SeatRightTable from './SeatRightTable.svelte';
  import RenewalTimeline from './RenewalTimeline.svelte';
  import { t } from 'texts:admin+admin-renewal+admin-subscriptions';

  type Props = { live: LiveRenewal; subscription: Subscription; renewal: Renewal; rights: Right[] };
  let { live, subscription, renewal, rights }: Props = $props();
  /** The time that new subscribers have to themselves, unless staff choose another. */
  const NEW_SUBSCRIBERS_DAYS = 28;
  const work = new Work();
  const back = may('manage') ? { href: '/admin/subscriptions', name: t('nav.packages') } : undefined;
  let asks: 'deadlines' | 'discard' | undefined = $state();
  let unseated: Right | undefined = $state.raw();
  let singles: { form: Form; showtimes: Schemas['Showtime'][] } | undefined = $state();

  const { id, zone, house } = $derived(live);
  const { phase, progress, follows, counts } = $derived(renewal);
  const query = $derived(new URLSearchParams(here.query));
  const showsList = $derived(query.has('list') || !house?.count);
  const opened = $derived(rights.find((right) => right.id === query.get('right')));
  const all = $derived(everybody(renewal));
  // Somebody who has left the waitlist counts as ended, but never had seats.
  const hasSubscribers = $derived(all.seats > 0 || countOf(renewal, 'impossible').rights > 0);
  const isPreparing = $derived(phase === 'preparing');
  // Before the renewal opens, only an import can have given anybody a season ticket.
  const paidElsewhere = $derived(isPreparing ? countOf(renewal, 'kept').rights : 0);
  const settled = $derived(isSettled(renewal));
  const hasSwaps = $derived(['renewal', 'swap_round'].includes(phase) && renewal.swaps_until !== renewal.answer_by);

  function show(name: 'list' | 'right', value?: string): void {
    const kept = [...query].filter(([other]) => other !== name);
    go(`${here.path}?${new URLSearchParams(value === undefined ? kept : [...kept, [name, value]])}`, true);
  }
  const open = (right: Right) => show('right', right.id);
  const filter = () => FILTERS.find((one) => one === query.get('list')) ?? '';
  const setFilter = (to: Filter | '') => show('list', to);

  const askSingles = (newFrom: string) =>
    work.do(async () => {
      const dates = includedDates(subscription);
      const programme = await every({ from: dates[0]?.starts_at });
      const showtimes = programme.filter((one) => dates.some(({ showtime }) => showtime === one.id));
      const opensAt = newFrom && `${addDays(newFrom.slice(0, 10), NEW_SUBSCRIBERS_DAYS)}T10:00`;
      singles = { form: { ...newForm('opening', showtimes), opensAt }, showtimes };
    });
  async function done(singlesFrom?: string): Promise<void> {
    await live.reload();
    asks = unseated = singles = undefined;
    if (singlesFrom !== undefined) await askSingles(singlesFrom);
  }
</script>

<Head title={subscription.name} {back} state={phase}>
  {#snippet sub()}
    {#if hasSubscribers && !settled}<span class={['tag', { ok: !isPreparing }]}>{t(`renew.phase.${phase}`)}</span>{/if}
    {#if follows}<a href="/admin/subscription/{follows.id}">{t('renew.follows', { name: follows.name })}</a>{/if}
  {/snippet}
  {#if may('manage') && hasSubscribers}
    <ListExportButton path="/api/v1/packages/{id}/subscribers.csv" label={t('subs.export')} {work} />
  {/if}
  {#if may('manage') && ((hasSubscribers && !settled) || renewal.paused)}
    <button
      class={['button', { main: isPreparing || renewal.paused }]}
      type="button"
      disabled={!!progress}
      onclick={() => (asks = 'deadlines')}
    >
      {t(isPreparing ? 'renew.open' : renewal.paused ? 'renew.on_hold.confirm' : 'renew.deadlines')}…
    </button>
  {/if}
</Head>
<SubscriptionTabs {id} current="renewal" />
{#if work.problem}<Refusal problem={work.problem} />{:else if live.problem}<Refusal
    problem={live.problem}
    retry={live.reload}
  />{/if}
{#if renewal.paused}
  <p class="note warn" data-on-hold>
    <strong>{t('renew.on_hold')}</strong>
    {t('renew.on_hold.more')}
    {#if may('manage')}<a href="/admin/lost-sales">{t('renew.on_hold.lost')}</a>{/if}
  </p>
{/if}
{#if progress}
  <label class="note row">
    <progress value={progress.done} max={progress.total}></progress>{t(
      isPreparing ? 'renew.progress' : 'renew.progress.inviting',
      progress,
    )}
  </label>
{/if}

{#if paidElsewhere}
  <p class="note" data-paid>
    {t('renew.paid_elsewhere', { n: paidElsewhere })}
    {t(settled ? 'renew.settled' : 'renew.preparing.others')}
    {#if settled && may('manage')}<a href={renewalLink(id, 'next')}>{t('renew.next')}</a>{/if}
  </p>
{:else if hasSubscribers}
  {const { renewing, all: seats, share } = $derived(rateOf(rights))}
  {const [undecided, ended] = $derived([countOf(renewal, 'undecided'), countOf(renewal, 'ended')])}
  {#if isPreparing && !progress}<p class="note">{t('renew.preparing')}</p>{/if}
  <RenewalTimeline {renewal} {zone} />
  <dl class="figures">
    <div>
      <dt>{t('renew.rate')}</dt>
      <dd data-figure>{percent(share)}</dd>
      <dd>{t('renew.rate.more', { renewing, seats })}</dd>
    </div>
    <div>
      <dt>{t('renew.group.undecided')}</dt>
      <dd data-figure>{t('renew.seats.n', { n: undecided.seats })}</dd>
      <dd>{t('subs.subscribers', { n: undecided.rights })}</dd>
    </div>
    <div>
      <dt>{t('renew.renewed')}</dt>
      <dd data-figure><Exact text={money(renewal.renewed, true)} /></dd>
      {#if counts.ordered?.rights}<dd>{t('renew.renewed.unpaid', { n: counts.ordered.rights })}</dd>{/if}
    </div>
    <div>
      <dt>{t('renew.group.ended')}</dt>
      <dd data-figure>{t('renew.seats.n', { n: ended.seats })}</dd>
      {#if counts.paused?.seats}<dd>{t('renew.paused.more', { n: counts.paused.seats })}</dd>{/if}
    </div>
  </dl>
{/if}
<div class="split">
  {#if hasSubscribers}
    <section class="card">
      <header>
        <h2>{t('renew.subscribers')}</h2>
        {#if house?.count}
          <div class="either push">
            <button type="button" aria-pressed={!showsList} onclick={() => show('list')}>
              {t('subs.view.plan')}
            </button>
            <button type="button" aria-pressed={showsList} onclick={() => setFilter(filter())}>
              {t('subs.view.list')}
            </button>
          </div>
        {/if}
      </header>
      {#if house && !showsList}<RenewalSeatMap {house} map={renewal.map} {rights} onopen={open} />
      {:else}<SeatRightTable {rights} {zone} bind:filter={filter, setFilter} onopen={open} />{/if}
    </section>
  {:else if progress}
    {#if !live.problem}<div class="skeleton" aria-hidden="true"><div></div></div>{/if}
  {:else}
    <div class="card empty">
      <h2>{t('renew.none')}</h2>
      <p>{t('renew.none.more')}</p>
      {#if may('manage')}
        <div class="row">
          <a class="button" href={renewalLink(id, 'import')}>{t('renew.import')}</a>
          {#if subscription.season_tickets}<a class="button main" href={renewalLink(id, 'next')}>
              {t('renew.next')}
            </a>{/if}
        </div>
      {/if}
    </div>
  {/if}
  <div class="stack">
    {#if hasSubscribers && !progress}
      <RenewalExceptionList
        {renewal}
        {rights}
        onopen={open}
        onseats={(right) => (unseated = right)}
        onfilter={setFilter}
        onsingles={() => askSingles(wallOf(renewal.new_subscribers_from ?? '', zone))}
      />
    {/if}
    {#if hasSwaps}
      {const moving = $derived(countOf(renewal, 'moving').rights)}
      <section class="slip">
        <h2>{t('renew.step.swap_round')}</h2>
        <p>
          {t(moving ? 'renew.swaps.asked' : 'renew.swaps.asked.none', { n: moving })}
        </p>
        {#if may('manage')}<a class={['button', { main: phase === 'swap_round' }]} href={renewalLink(id, 'swaps')}>
            {t('renew.swaps.preview')}
          </a>{/if}
      </section>
    {/if}
    {#if hasSubscribers}
      <div class="row">
        {#if may('sell') && counts.open?.rights && !progress}<button
            class="button"
            type="button"
            onclick={() => work.do(() => saveLetters(id, t('renew.letters.file'), '?all=true'))}
          >
            {t('renew.letters.all')}
          </button>{/if}
        {#if may('manage') && follows}<a class="button" href={renewalLink(follows.id, 'next', { to: id })}>
            {t('renew.again')}
          </a>{/if}
        {#if may('manage') && isPreparing}<button class="button stop" type="button" onclick={() => (asks = 'discard')}>
            {t('renew.discard')}…
          </button>{/if}
      </div>
    {/if}
  </div>
</div>

{#if opened}{#key opened.id}<SeatRightDialog
      {live}
      {renewal}
      listed={opened}
      onclose={() => show('right')}
    />{/key}{/if}
{#if unseated}<SeatRightReseatDialog
    right={unseated}
    {renewal}
    ondone={() => done()}
    onno={() => (unseated = undefined)}
  />
{:else if singles}<ShowtimeChangeDialog
    bind:form={singles.form}
    selected={singles.showtimes}
    ondone={() => done()}
    onclose={() => (singles = undefined)}
  />
{:else if asks === 'deadlines'}<RenewalDeadlinesDialog
    {subscription}
    {renewal}
    {zone}
    ondone={done}
    onno={() => (asks = undefined)}
  />
{:else if asks === 'discard'}
  <ActionDialog
    title={t('renew.discard.sure')}
    does={t('renew.discard')}
    grave
    run={() => discardRenewal(id).then(() => done())}
    onrefused={live.reload}
    onno={() => (asks = undefined)}
  >
    {const released = $derived(paidElsewhere ? countOf(renewal, 'undecided').rights : all.rights)}
    <p>{paidElsewhere && !released ? t('renew.discard.none') : t('renew.discard.more', { n: released })}</p>
    {#if paidElsewhere}<p>{t('renew.discard.paid')}</p>{/if}
  </ActionDialog>
{/if}

<style>
  @media (max-width: 73.75em) {
    div.split {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
