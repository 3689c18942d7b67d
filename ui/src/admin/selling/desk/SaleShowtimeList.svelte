<!-- The performances in a sale, each with its tickets and a link back to its seats. -->
<script lang="ts">
  import { dayShort, money, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import type { WantedLine } from '$admin/shared/order-lines/wanted-lines';
  import type { SaleItem } from '$admin/shared/desk/sale-items.svelte';
  import { placesIn, ticketsIn } from '$admin/shared/desk/places';
  import { t } from 'texts:admin-desk';

  /** `isItemised` shows the prices alone, for a bill that goes on with reductions and fees. */
  type Props = { items: SaleItem[]; lines?: WantedLine[]; isItemised?: boolean; onremove?: (item: SaleItem) => void };
  let { items, lines = [], isItemised = false, onremove }: Props = $props();
  const sorted = $derived(items.toSorted((a, b) => a.showtime.starts_at.localeCompare(b.showtime.starts_at)));
</script>

<ul class="plain" aria-label={t('desk.items')}>
  {#each sorted as item (item.hold.id)}
    {const { hold, showtime, title, zone } = $derived(item)}
    {const when = $derived(
      hold.package
        ? t('desk.subscription.dates', { n: hold.package.dates.length })
        : `${dayShort(showtime.starts_at, zone)}, ${time(showtime.starts_at, zone)}`,
    )}
    <li data-item={showtime.id}>
      <div>
        <a href="/admin/desk/{showtime.id}"><strong>{title}</strong>, <Exact text={when} /></a>
        <span class="dim small">
          {hold.places.length ? `${t('desk.count', { n: ticketsIn(hold) })}: ` : ''}
          <Exact text={placesIn([hold], hold.places.length ? 1 : 3)} />
        </span>
      </div>
      <span class="num"><Exact text={money(isItemised ? hold.receipt.subtotal : hold.total)} /></span>
      {#if onremove}
        <button
          class="button quiet"
          type="button"
          aria-label="{t('remove')}: {title}, {when}"
          onclick={() => onremove(item)}
        >
          ×
        </button>
      {/if}
    </li>
  {/each}
  {#each lines as { name, quantity, price }, n (n)}
    {const currency = $derived(items[0]?.hold.total.currency ?? '')}
    <li>
      <div>{quantity > 1 ? `${quantity} × ` : ''}{name}</div>
      <span class="num"><Exact text={money({ amount: price * quantity, currency })} /></span>
    </li>
  {/each}
</ul>

<style>
  li {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding-block: var(--s1);
    line-height: 1.3;
  }
  div {
    display: grid;
    flex: 1;
    justify-items: start;
    min-inline-size: 0;
  }
  a {
    min-block-size: 1.5rem;
  }
  .quiet {
    flex: none;
    padding-inline: var(--s2);
  }
</style>
