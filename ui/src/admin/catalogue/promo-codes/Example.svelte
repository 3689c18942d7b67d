<!-- What a buyer pays with a voucher, and without: two tickets of each price group, at the next date that it is good for. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { dayShort, money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { total } from '$domain/showtimes/calculate-price';
  import { toCome } from './catalogue.svelte';
  import { word } from 'texts:admin-vouchers';

  let { body, sample, titles }: { body: Schemas['VoucherBody']; sample: Schemas['Showtime'][]; titles: Record<string, string> } = $props();
  const LINES = 6;
  const TICKETS = 2;

  const allowed = (ids: string[] | undefined, id: string) => !ids?.length || ids.includes(id);
  const example = $derived.by(() => {
    for (const date of sample.filter(toCome)) {
      const lines = date.price_tiers.filter((tier) => allowed(body.tiers, tier.id)).flatMap((tier) => {
        const types = tier.ticket_types ?? [{ id: '', name: '', price: tier.price, hidden: false, desk_only: false }];
        const now = date.prices?.find((one) => one.tier === tier.id)?.ticket_types;
        const open = types.filter((type) => (!type.hidden || (body.unlocks_hidden && !type.desk_only)) && (!type.id ? !body.ticket_types?.length : allowed(body.ticket_types, type.id)));
        // What only this voucher sells says most; else what most people buy.
        const type = open.find((one) => one.hidden) ?? open[0];
        const price = now?.find((one) => (one.ticket_type ?? '') === type?.id)?.price ?? type?.price;
        if (!type || !price) return [];
        const isCompanion = 'companion' in type && type.companion;
        const charges = isCompanion ? { ...date, fees: [] } : date;
        const units = Array.from({ length: TICKETS }, () => ({ price: price.amount, fees: isCompanion ? 0 : (tier.fees?.amount ?? 0) }));
        const sum = (discount?: Schemas['Discount'] | null) => money({ amount: total(units, charges, discount, body.max_tickets ?? TICKETS), currency: price.currency });
        return [{ key: tier.id, name: [tier.name, type.name].filter(Boolean).join(', '), currency: price.currency, without: sum(), with: sum(body.discount) }];
      });
      if (lines.length) return { date, lines: lines.slice(0, LINES) };
    }
    return undefined;
  });
  const currency = $derived(body.discount?.amount?.currency ?? body.discount?.fixed_price?.currency);
</script>

{#if !example}<p class="dim">{word('vouchers.example.none')}</p>
{:else if currency && example.lines.every((line) => line.currency !== currency)}<p class="bad">{word('vouchers.example.currency', { currency })}</p>
{:else}
  <p class="small dim">{word('vouchers.example.of', { n: TICKETS, event: titles[example.date.event] ?? '', date: dayShort(example.date.starts_at, example.date.zone ?? 'UTC') })}</p>
  <table class="list-table" data-example={example.date.id}>
    <thead><tr><td></td><th scope="col" class="n">{word('vouchers.example.without')}</th><th scope="col" class="n">{word('vouchers.example.with')}</th></tr></thead>
    <tbody>{#each example.lines as line (line.key)}<tr data-tier={line.key}><th scope="row">{line.name}</th><td class="n"><Exact text={line.without} /></td><td class="n strong"><Exact text={line.with} /></td></tr>{/each}</tbody>
  </table>
{/if}

<style>
  table { inline-size: 100%; }
  .list-table :is(td, th) { padding-inline: 0 var(--s2); }
  .list-table :is(td, th):first-child, .list-table :is(td, th):last-child { padding-inline: 0; }
</style>
