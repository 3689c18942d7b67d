<!-- The season tickets of a subscription, by name. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { byNumber } from '$domain/showtimes/rows';
  import { has } from '$admin/kit/fold';
  import DataTable from '$admin/kit/DataTable.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { priceName, type SeasonTicket } from '$admin/shared/subscriptions/subscription';
  import SeasonTicketStateBadge from './SeasonTicketStateBadge.svelte';
  import { bySurname } from '$admin/kit/surnames';
  import { houseLanguage } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-subscriptions';

  let { tickets, kind }: { tickets: SeasonTicket[]; kind: 'subs' | 'subs.pass' } = $props();
  const PAGE = 50;
  let search = $state('');
  const sorted = $derived(
    bySurname(
      tickets.toSorted((a, b) => byNumber(a.label, b.label)),
      houseLanguage(),
    ),
  );
  const found = $derived(sorted.filter((one) => has(`${one.name} ${one.label} ${one.booking_reference}`, search)));
</script>

{#if tickets.length}
  <div class="filters" role="search">
    <input
      class="input"
      type="search"
      autocomplete="off"
      aria-label={t(`${kind}.find`)}
      placeholder={t(`${kind}.find`)}
      bind:value={search}
    />
  </div>
  <DataTable
    columns={[t(`${kind}.subscriber`), t(`${kind}.seat`), t('subs.band'), t('subs.state'), t('subs.order')]}
    rows={found}
    empty={t(`${kind}.find.none`)}
    pageSize={PAGE}
  >
    {#snippet row(one)}
      <tr data-season-ticket={one.id}>
        <th scope="row" class="whole">
          {#if one.customer && may('sell')}<a href="/admin/customer/{one.customer}">
              {one.name || '–'}
            </a>{:else}{one.name || '–'}{/if}
        </th>
        <td class="whole"><Exact text={one.label} /></td>
        <td>{priceName(one)}</td>
        <td><SeasonTicketStateBadge state={one.state} /></td>
        <td class="reference"><a href="/admin/order/{one.order}"><Exact text={one.booking_reference} /></a></td>
      </tr>
    {/snippet}
  </DataTable>
{:else}<div class="in dim">{t(`${kind}.tickets.none`)}</div>{/if}

<style>
  .filters input {
    flex: 0 1 22rem;
  }
  .reference {
    white-space: nowrap;
  }
</style>
