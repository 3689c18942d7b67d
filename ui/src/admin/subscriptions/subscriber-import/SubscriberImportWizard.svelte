<!-- Imports subscribers with their seats, to be renewed or as paid for this season. -->
<script lang="ts">
  import { t } from 'texts:admin-customers+admin-renewal';
  import { client, given } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { dayKey, money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { includedDates } from '$domain/subscriptions/offer';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import type { Link } from '$admin/imports/lists/list-kind';
  import ListImportWizard from '$admin/imports/lists/ListImportWizard.svelte';
  import { houseOf } from '$admin/shared/showtimes/live-house.svelte';
  import { shown } from '$admin/shared/showtimes/programme';
  import { organization } from '$admin/shared/session/session.svelte';
  import { asShowtime } from '$admin/subscriptions/packages/as-showtime';
  import type { Subscription } from '$admin/shared/subscriptions/subscription';
  import { readRenewal } from '$admin/subscriptions/renewal/renewal';
  import UnusualSeatRightList from '$admin/subscriptions/renewal/UnusualSeatRightList.svelte';
  import { type Row, type Settings, subscribers } from './subscriber-list-kind';
  import { rowsIn } from './seats';

  type Props = { subscriptions: Subscription[]; next: Link; ondone?: () => Promise<void> };
  let { subscriptions, next, ondone }: Props = $props();
  const settings: Settings = $state({});
  // Nobody can have a season ticket for a draft.
  const asksPaid = (rows: Row[], has: (meaning: string) => boolean) =>
    !has('paid') &&
    subscriptions.some(({ id, state }) => state !== 'draft' && rows.some(({ target }) => target === id));

  async function targetOf(subscription: Subscription) {
    const { id, name, home, prices } = subscription;
    const [renewal, performance] = await Promise.all([readRenewal(id), home && shown(home.showtime)]);
    const house = performance && (await houseOf({ showtime: asShowtime(subscription, performance.showtime) }));
    const types = prices.flatMap(({ ticket_type_name: name, ticket_type_id: also }) =>
      name ? { id: name, name, also } : [],
    );
    return { id, name, renewal, types, zone: subscription.dates[0]?.zone, plan: house ? rowsIn(house) : [] };
  }
  const loaded = Query.of(async () => {
    const today = dayKey(new Date(now()).toISOString(), subscriptions[0]?.dates[0]?.zone ?? 'UTC');
    const targets = await Promise.all(subscriptions.map(targetOf));
    const path = { organization: organization() ?? '' };
    const { tickets } = await given(client.GET('/api/v1/organizations/{organization}/imports', { params: { path } }));
    return { targets, kind: subscribers(targets, today, settings), hasTickets: tickets > 0 };
  });
</script>

<p class="lead">{t('renew.import.lead')}</p>
<Loaded of={loaded}>
  {#snippet children({ targets, kind, hasTickets })}
    <ListImportWizard {kind} {next} {ondone} asks={(rows, has) => asksPaid(rows, has) && settings.paid === undefined}>
      {#snippet options(rows, has)}
        {#if asksPaid(rows, has) || (settings.paid && !has('paid'))}
          <label class="field">
            <span>{t('renew.import.paid')}</span>
            <select bind:value={settings.paid}>
              <option value={undefined} disabled>{t('cus.import.column.choose')}</option>
              <option value={true}>{t('renew.import.paid.all')}</option>
              <option value={false}>{t('renew.import.paid.none')}</option>
            </select>
            {#if settings.paid}<span class="hint">{t('renew.import.paid.more')}</span>{/if}
          </label>
        {/if}
        {#if hasTickets && rows.some(({ seat }) => seat?.paid)}
          <label class="check">
            <input type="checkbox" bind:checked={settings.unnamed} />{t('renew.import.unnamed')}
          </label>
        {/if}
        {#each targets as { id, name, renewal } (id)}
          {const seats = $derived(rows.flatMap(({ target, seat }) => (target === id && seat) || []))}
          {#if renewal.phase !== 'preparing' && seats.some(({ paid }) => !paid)}
            <p class="note warn"><strong>{name}:</strong> {t('renew.invited_at_once')}</p>
          {/if}
          {#if renewal.continuing && seats.length}
            <p class="note warn"><strong>{name}:</strong> {t('renew.import.continuing')}</p>
          {/if}
        {/each}
      {/snippet}
      {#snippet findings(run)}
        {#each subscriptions as subscription (subscription.id)}
          {const booked = $derived(run.booked[subscription.id])}
          {#if booked?.amount}
            <p class="note" data-booked>
              <strong>{subscription.name}:</strong>
              <Filled
                text={t('renew.import.booked', { n: includedDates(subscription).length })}
                amount={money(booked)}
              />
            </p>
          {/if}
        {/each}
        {#if !run.mode.preview}
          {const [issuing, failed] = $derived([run.seats('issuing'), run.seats('not_issued')])}
          {#if issuing}<p class="note">{t('renew.import.issuing', { n: issuing })}</p>{/if}
          {#if failed}<p class="note warn">{t('renew.import.not_issued', { n: failed })}</p>{/if}
        {/if}
        {#if run.rows.some(({ seat }) => seat?.paid)}
          <p class="note warn">
            {t('renew.import.cards')}
            {#if !run.mode.preview}<a href="/admin/move-in/tickets">{t('renew.import.cards.send')}</a>{/if}
          </p>
        {/if}
        <UnusualSeatRightList rights={run.exceptions} />
      {/snippet}
    </ListImportWizard>
  {/snippet}
</Loaded>
