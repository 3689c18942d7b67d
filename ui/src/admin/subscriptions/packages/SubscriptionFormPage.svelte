<!-- The form for a subscription. The server previews its savings and shares while it is filled in. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import type { Problem } from '$lib/api/problem';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import ExchangeRuleFields from '$admin/catalogue/events/ExchangeRuleFields.svelte';
  import { exchangeLacks, USUAL_EXCHANGES } from '$admin/catalogue/events/fields';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { PACKAGE_SHOWTIMES_MAX } from '$admin/kit/limits';
  import PresaleFields from '$admin/catalogue/presales/PresaleFields.svelte';
  import type { Listed } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { rereadHouse } from '$admin/shared/session/session.svelte';
  import PackageShowtimePicker from './PackageShowtimePicker.svelte';
  import PackageShowtimeList from './PackageShowtimeList.svelte';
  import {
    bodyOf,
    carriedPrices,
    DATES_MIN,
    formAfter,
    formOf,
    type Gap,
    gapsOf,
    patchOf,
    rowsOf,
  } from '$admin/catalogue/packages/subscription-form';
  import SubscriptionPriceTable from './SubscriptionPriceTable.svelte';
  import SubscriptionShareTable from './SubscriptionShareTable.svelte';
  import { changeSubscription, type Subscription } from '$admin/shared/subscriptions/subscription';
  import { t } from 'texts:admin+admin-subscriptions';

  /** `last` is last season's subscription, from which a new one starts. */
  type Props = { saved: Subscription | undefined; last: Subscription | undefined; programme: Listed[] };
  let { saved, last, programme }: Props = $props();
  const TYPING_MS = 300;
  const SECTIONS: Record<Gap, string> = {
    name: 'details',
    few: 'dates',
    many: 'dates',
    prices: 'prices',
    amount: 'prices',
    type: 'prices',
    weights: 'shares',
    period: 'period',
    presales: 'presales',
    exchanges: 'changes',
  };
  const work = new Work();
  const once = new Once();
  let form = $state(
    untrack(() =>
      last ? formAfter(last) : formOf(saved, programme.find(({ id }) => saved?.showtimes.includes(id))?.zone ?? 'UTC'),
    ),
  );

  const dates = $derived(programme.filter(({ id }) => form.showtimes.includes(id)));
  const zone = $derived((dates[0] ?? programme[0])?.zone ?? 'UTC');
  const currency = $derived(
    (
      dates.flatMap(({ price_tiers }) => price_tiers).map((band) => band.price ?? band.ticket_types?.[0]?.price)[0] ??
      saved?.prices[0]?.price
    )?.currency,
  );
  const rows = $derived(rowsOf(dates, form.ownTypes, saved?.prices));
  $effect.pre(() => {
    const carried = carriedPrices(rows, last?.prices ?? []);
    untrack(() => (form.prices = { ...carried, ...form.prices }));
  });
  const isRenewalOpen = $derived(!!saved?.renewal_phase && saved.renewal_phase !== 'preparing');
  const wrongCount = $derived(exchangeLacks(form.exchanges)[0]?.why);
  const gaps = $derived([
    ...gapsOf(form, rows, currency ?? 'EUR', zone, saved),
    ...(wrongCount ? ['exchanges' as const] : []),
  ]);
  const body = $derived(bodyOf($state.snapshot(form), rows, currency ?? 'EUR', zone, saved));
  const before = untrack(() => body);
  const back = $derived(
    saved
      ? { href: `/admin/subscription/${saved.id}`, name: saved.name }
      : { href: '/admin/subscriptions', name: t('nav.packages') },
  );

  /** As text, so that typing in fields which change no figure asks for nothing. */
  const priced = $derived(
    gaps.some((gap) => !['name', 'period', 'presales', 'exchanges'].includes(gap))
      ? ''
      : JSON.stringify({ name: '-', showtimes: body.showtimes, prices: body.prices, weights: body.weights }),
  );
  const figures = new Query(
    () => priced || undefined,
    (json) => given(client.POST('/api/v1/packages/preview', { body: JSON.parse(json) })),
    { waitMs: TYPING_MS },
  );
  const refused = $derived(figures.problem);
  const preview = $derived(refused ? undefined : figures.value);
  const mustWait = $derived(work.busy || (!!preview && !figures.isCurrent));

  function goTo(gap: Gap): void {
    const section = document.getElementById(`subs-${SECTIONS[gap]}`);
    (section?.querySelector<HTMLElement>('[aria-invalid=true]') ?? section?.querySelector('input'))?.focus();
  }
  async function save(event: Event): Promise<void> {
    event.preventDefault();
    if (gaps[0]) return goTo(gaps[0]);
    if (mustWait) return;
    await work.do(async () => {
      const { id } = saved
        ? await changeSubscription(saved.id, patchOf(before, body))
        : await once.send((headers) =>
            given(client.POST('/api/v1/packages', { headers, body: { ...body, pass: false } })),
          );
      if (!saved) await rereadHouse();
      go(`/admin/subscription/${last ? `${last.id}?view=next&to=${id}` : id}`, !saved);
    });
  }
</script>

<Head title={t(saved ? 'subs.edit' : 'subs.new')} {back} />
<form class="cols" novalidate onsubmit={save}>
  <div class="stack">
    {#if last}<p class="note">{t('subs.after', { name: last.name })}</p>{/if}
    <section class="slip stack" id="subs-details">
      <label class="field">
        <span>{t('subs.name')}</span><input required maxlength="200" autocomplete="off" bind:value={form.name} />
      </label>
      <label class="field">
        <span>{t('subs.description')} <span class="dim">{t('optional')}</span></span>
        <textarea rows="3" maxlength="2000" bind:value={form.description}></textarea>
      </label>
    </section>
    {#if saved?.season_tickets}
      <p class="note">{t('subs.fixed')}</p>
      <PackageShowtimeList dates={saved.dates} />
    {:else}<PackageShowtimePicker dates={programme} bind:chosen={form.showtimes} />{/if}
    <SubscriptionPriceTable bind:form {rows} {dates} currency={currency ?? 'EUR'} {preview} />
    {#if dates.length >= DATES_MIN && dates.length <= PACKAGE_SHOWTIMES_MAX}<SubscriptionShareTable
        bind:weights={form.weights}
        {dates}
        {preview}
      />{/if}
    <section class="card" id="subs-period">
      <header>
        <h2>{t('subs.period')}</h2>
        <span class="dim">{zone.replaceAll('_', ' ')}</span>
      </header>
      <div class="in fields">
        <label class="field">
          <span>{t('subs.opens')}</span>
          <input type="datetime-local" max="9999-12-31T23:59" bind:value={form.from} />
          <span class="hint">{t('subs.opens.hint')}</span>
        </label>
        <label class="field">
          <span>{t('subs.ends')}</span>
          <input
            type="datetime-local"
            max="9999-12-31T23:59"
            aria-invalid={gaps.includes('period')}
            bind:value={form.until}
          />
          <span class="hint">{t('subs.ends.hint')}</span>
        </label>
      </div>
      <div class="in" id="subs-presales"><PresaleFields bind:rows={form.presales} /></div>
    </section>
    <section class="card" id="subs-changes">
      <header><h2>{t('subs.changes')}</h2></header>
      <div class="in stack">
        <div>
          <label class="check">
            <input
              type="checkbox"
              bind:checked={
                () => !!form.exchanges,
                (isOn) => (form.exchanges = isOn ? { ...USUAL_EXCHANGES, any_event: true } : null)
              }
            />{t('subs.exchanges')}
          </label>
          <div class="small dim">{t('subs.exchanges.hint')}</div>
        </div>
        {#if form.exchanges}
          <ExchangeRuleFields
            bind:rule={form.exchanges}
            {currency}
            {wrongCount}
            labels={{ max: t('subs.exchanges.max'), free: t('subs.exchanges.free') }}
            keepsDifference
          />
        {/if}
        <div>
          <label class="check"><input type="checkbox" bind:checked={form.resale} />{t('subs.resale')}</label>
          <div class="small dim">{t('subs.resale.hint')}</div>
        </div>
      </div>
    </section>
    <section class="card">
      <header><h2>{t('subs.renewal')}</h2></header>
      <div class="in">
        <label class="check">
          <input type="checkbox" disabled={isRenewalOpen} bind:checked={form.continuing} />{t('subs.continuing')}
        </label>
        <div class="small dim">{t(isRenewalOpen ? 'subs.continuing.fixed' : 'subs.continuing.hint')}</div>
      </div>
    </section>
  </div>
  <aside class="slip stack">
    {#if gaps.length}
      <h2>{t('subs.gaps')}</h2>
      <ul class="plain">
        {#each gaps as gap (gap)}
          <li>
            <button class="button quiet" type="button" onclick={() => goTo(gap)}>
              {t(`subs.gap.${gap}`, { min: DATES_MIN, max: PACKAGE_SHOWTIMES_MAX })}
            </button>
          </li>
        {/each}
      </ul>
    {/if}
    {#if work.problem ?? refused}<Refusal problem={(work.problem ?? refused) as Problem} />
    {:else if preview?.problem}<div class="note warn" role="status">
        <p><strong>{t('subs.problem')}</strong><br />{preview.problem}</p>
      </div>{/if}
    <p class="dim">{t(saved ? 'subs.save.hint' : 'subs.create.hint')}</p>
    <button class="button main" aria-disabled={mustWait || gaps.length > 0}>
      {saved ? t('save') : t('subs.create')}
    </button>
  </aside>
</form>

<style>
  @media (max-width: 73.75em) {
    form.cols {
      grid-template-columns: minmax(0, 1fr);
    }
  }
  @media (width > 73.75em) {
    aside {
      position: sticky;
      inset-block-start: 4.5rem;
    }
  }
  aside > h2:first-child {
    margin: 0;
  }
  li .button {
    padding-inline: 0;
    text-align: start;
  }
</style>
