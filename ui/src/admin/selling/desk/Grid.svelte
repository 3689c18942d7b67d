<!-- How many tickets, by price and ticket type. The arrow keys move between the cells. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Usual from '$lib/components/UsualPrice.svelte';
  import { GROUP_PLACES_MAX } from '$admin/kit/limits';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { columnsOf, type Offer } from '$admin/shared/desk/basket';
  import { quotasLeft } from './quotas';
  import type { Sale } from './sale.svelte';
  import { word } from 'texts:admin-desk';

  let { sale, known }: { sale: Sale; known: boolean } = $props();
  const MOVES: Record<string, [number, number]> = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };
  const COLOURS = 5;
  let table: HTMLElement | undefined = $state();
  const columns = $derived(columnsOf(sale.offers));

  const QUOTAS_EVERY_MS = 3_000;
  const left = $derived(quotasLeft(sale.priced));
  // A step that has run out opens again when a basket is given up.
  const hasSteps = $derived(sale.desk.showtime.price_tiers.some((tier) => [tier, ...(tier.ticket_types ?? [])].some((one) => one.early_prices?.length)));
  /** The live feed has no ticket types. If this fails, the server still decides about quotas and prices. */
  async function readPrices(): Promise<void> {
    if (!left.size && !hasSteps) return;
    const now = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: sale.desk.showtime.id } } })).catch(() => undefined);
    if (now) sale.priced = { ...sale.desk.showtime, prices: now.prices };
  }
  repeat(QUOTAS_EVERY_MS, readPrices);
  $effect(() => {
    void sale.held;
    void untrack(readPrices);
  });

  const typeIn = (offer: Offer, column: number) => offer.types.findIndex((type) => (type.id ? type.name === columns[column] : column === 0));
  const cell = (row: number, column: number) => table?.querySelector<HTMLInputElement>(`[data-cell="${row} ${column}"]`);

  /** Goes to the first price that is asked for, or else to the first that is not sold out. */
  export function focus(): void {
    const asked = sale.offers.findIndex((offer) => sale.counts(offer).some(Boolean));
    const row = asked >= 0 ? asked : Math.max(0, sale.offers.findIndex((offer) => offer.free));
    // On a phone, scrolling up would hide the sale that was just made.
    table?.querySelector<HTMLInputElement>(`[data-cell^="${row} "]`)?.focus({ preventScroll: matchMedia('(pointer: coarse)').matches });
  }
  function move(event: KeyboardEvent, row: number, column: number): void {
    const [down, right] = MOVES[event.key] ?? [];
    if (down === undefined || right === undefined) return;
    event.preventDefault();
    for (let step = 1; step < Math.max(sale.offers.length, columns.length); step++) {
      const next = cell(row + down * step, column + right * step);
      if (next) return next.focus();
    }
  }
  function set(field: HTMLInputElement, offer: Offer, type: number): void {
    sale.setCount(offer, type, Math.min(GROUP_PLACES_MAX, Number(field.value.replace(/\D/g, ''))));
    field.value = String(sale.counts(offer)[type] || '');
    // Chosen seats still count after the field was emptied: the next digit replaces their number.
    if (!sale.typed[offer.key]?.[type]) field.select();
  }
</script>

<div class="table-scroll">
  <table bind:this={table} class:stacked={columns.length > 3}>
    {#if columns.some(Boolean)}<thead><tr><td></td>{#each columns as name (name)}<th scope="col">{name || word('desk.type.standard')}</th>{/each}</tr></thead>{/if}
    <tbody>
      {#each sale.offers as offer, row (offer.key)}
        {@const counts = sale.counts(offer)}
        <tr>
          <th scope="row"><span class="price"><i class="swatch" data-tier={Math.min(sale.desk.house.tiers.findIndex(({ id }) => id === offer.tier), COLOURS - 1)}></i>
            <span>{offer.name} <br /><span class="dim small">{!known ? '…' : offer.free ? word('desk.left', { n: offer.free }) : word('desk.gone')}</span></span></span></th>
          {#each columns as name, column (name)}
            {@const n = typeIn(offer, column)}
            {@const type = offer.types[n]}
            <td>{#if type}
              {@const rest = left.get(type.id)}
              {@const early = !sale.held && type.steps?.[0]?.left}
              {@const { further, usual } = sale.member.priceOf(offer, type)}
              <label class="cell" class:on={counts[n]}><span><Exact text={money(further, true)} />{#if usual && usual.further.amount > further.amount && !counts[n]}<br /><Usual price={money(usual.further, true)} />{/if}</span>
                <input inputmode="numeric" autocomplete="off" data-cell="{row} {column}" aria-label={[offer.name, type.id && type.name, money(further, true)].filter(Boolean).join(', ')} aria-describedby={rest === undefined ? undefined : `quota-${row}-${column}`} readonly={sale.busy} value={counts[n] || ''}
                  onfocus={(e) => e.currentTarget.select()} oninput={(e) => set(e.currentTarget, offer, n)} onkeydown={(e) => move(e, row, column)} /></label>
              {#if rest !== undefined}<span class="dim small" id="quota-{row}-{column}" data-quota>{rest ? word('desk.left', { n: rest }) : word('desk.gone')}</span>{/if}
              {#if early}<div class="dim small" data-step>{word('desk.step', { n: early })}</div>{/if}
            {/if}</td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .table-scroll { margin: calc(-1 * var(--s2)) -3px; padding-inline: 3px; }
  table { border-collapse: separate; border-spacing: 0 var(--s2); }
  th { padding: 0; text-align: start; font-weight: 600; line-height: 1.3; }
  thead th { padding-inline-start: var(--s2); font-size: var(--t-xs); font-weight: 550; color: var(--ink-2); vertical-align: bottom; }
  td { padding: 0 0 0 var(--s2); }
  tbody td { inline-size: 24%; vertical-align: top; }
  tbody td:nth-child(2):last-child { inline-size: 40%; }
  .price { display: flex; align-items: center; gap: var(--s2); }
  .price .small { font-weight: 400; white-space: nowrap; }
  .cell { position: relative; display: block; min-inline-size: 4rem; border: 1px solid var(--line); border-radius: var(--r-control); background: var(--card); cursor: text; }
  .cell > span { display: block; block-size: 3.25rem; padding: 2px 0.375rem; font-size: var(--t-xs); color: var(--ink-2); white-space: nowrap; }
  input { position: absolute; inset: 0; inline-size: 100%; padding: 1rem var(--s2) 0; border: 0; outline: 0; background: none; font-size: 1.5rem; font-weight: 650; text-align: end; }
  .on, .cell:focus-within { border-color: var(--accent); background: var(--accent-soft); }
  .cell:focus-within { outline: 2px solid var(--accent); }
  /* With many ticket types, the name of a price goes above its fields. */
  .stacked { display: grid; grid-template-columns: repeat(var(--types), 1fr); gap: var(--s1) var(--s2); padding-block: var(--s2); }
  .stacked :is(thead, tbody, tr) { display: contents; }
  .stacked thead td, .stacked .price br { display: none; }
  .stacked thead th { align-self: end; padding: 0; }
  .stacked tbody th { grid-column: 1 / -1; margin-block-start: var(--s1); }
  .stacked tbody td { inline-size: auto; padding: 0; }
</style>
