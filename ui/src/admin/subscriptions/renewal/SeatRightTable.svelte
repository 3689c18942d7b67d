<!-- The subscribers of a renewal, the longest-standing first, to be searched and filtered. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import DataTable from '$admin/kit/DataTable.svelte';
  import { type Filter, FILTERS, found } from './renewal-figures';
  import { type Right, seatsOf, yearOf } from './renewal';
  import SeatRightStateBadge from './SeatRightStateBadge.svelte';
  import { t } from 'texts:admin-renewal+admin-subscriptions';

  type Props = { rights: Right[]; zone: string; filter: Filter | ''; onopen: (right: Right) => void };
  let { rights, zone, filter = $bindable(), onopen }: Props = $props();
  const PAGE = 50;
  let search = $state('');
  const shown = $derived(found(rights, filter, search));
</script>

<div class="filters" role="search">
  <input
    class="input"
    type="search"
    autocomplete="off"
    aria-label={t('renew.find')}
    placeholder={t('renew.find')}
    bind:value={search}
  />
  <select class="input" aria-label={t('renew.filter')} bind:value={filter}>
    <option value="">{t('renew.group.all')}</option>
    {#each FILTERS as one (one)}<option value={one}>{t(`renew.group.${one}`)}</option>{/each}
  </select>
  <span class="dim push" role="status">{t('subs.subscribers', { n: shown.length })}</span>
</div>
<DataTable
  columns={[
    t('subs.subscriber'),
    t('renew.seats'),
    t('renew.since.short'),
    { name: t('subs.price'), class: 'n' },
    t('subs.state'),
  ]}
  rows={shown}
  empty={t('renew.find.none')}
  pageSize={PAGE}
>
  {#snippet row(right)}
    <tr>
      <th scope="row" class="whole">
        <button class="button quiet" type="button" onclick={() => onopen(right)}>
          {right.name || right.email || '–'}
        </button>
      </th>
      <td class="whole"><Exact text={seatsOf(right)} /></td>
      <td data-name={t('renew.since.short')}>{yearOf(right.since, zone)}</td>
      <td class="n"><Exact text={right.price ? money(right.price) : '–'} /></td>
      <td><SeatRightStateBadge {right} /></td>
    </tr>
  {/snippet}
</DataTable>

<style>
  .filters input {
    flex: 0 1 20rem;
    min-inline-size: 0;
  }
  th .button {
    margin-inline-start: calc(-1 * var(--s2));
    text-align: start;
  }
</style>
