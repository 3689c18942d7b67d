<!-- What places cost, line by line, to the sum that is paid. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { feeName, money } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import { seatNamed, seatNotes } from '$domain/showtimes/rows';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { reductionLines } from './reductions';
  import { taxName } from './taxes';

  type Place = Schemas['PricedPlace'];
  type Area = Schemas['PricedArea'];
  type TypeName = (tier: string, type: string | null | undefined) => string;
  type Group = { title?: string; places: Place[]; areas?: Area[]; typeName?: TypeName };
  /** Either `places` and `areas`, or `groups` with one for each performance. */
  let { places = [], areas = [], typeName, groups, lines = [], receipt, total, explain }: { lines?: { name: string; total: Schemas['Money'] }[]; places?: Place[]; areas?: Area[]; typeName?: TypeName; groups?: Group[]; receipt: Schemas['Receipt']; total: Schemas['Money']; explain?: (ticket: Schemas['PricedTicket']) => string } = $props();
  const times = (value: Schemas['Money'], n: number) => ({ ...value, amount: value.amount * n });
</script>

{#snippet note(text: string | undefined)}{#if text}<br /><span class="small dim">{text}</span>{/if}{/snippet}

<table class="receipt">
  <caption class="vh">{say('receipt')}</caption>
  <tbody>
    {#each groups ?? [{ places, areas, typeName } as Group] as group, g (g)}
      {#if group.title}<tr><th colspan="2"><strong>{group.title}</strong></th></tr>{/if}
      {#each group.places as place, n (n)}
        {@const about = [seatNamed(place.label).section, group.typeName?.(place.tier, place.ticket_type)].filter(Boolean).join(' · ')}
        <tr><th scope="row"><Exact text={seatNamed(place.label).seat} />{#if about}<br /><span class="small dim">{about}</span>{/if}{#if seatNotes(place)}<br /><strong class="small">{seatNotes(place)}</strong>{/if}{@render note(explain?.(place))}</th><td><Exact text={money(place.price)} /></td></tr>
      {/each}
      {#each group.areas ?? [] as area, n (n)}
        {@const type = group.typeName?.(area.tier, area.ticket_type)}
        <tr><th scope="row"><Exact text="{area.quantity} × {area.label}" />{#if type}<br /><span class="small dim">{type}</span>{/if}{@render note(explain?.(area))}</th><td><Exact text={money(times(area.price, area.quantity))} /></td></tr>
      {/each}
    {/each}
    {#each reductionLines(receipt) as { name, amount }, n (n)}<tr><th scope="row">{name}</th><td><Exact text={amount} /></td></tr>{/each}
    {#each receipt.fees as fee (fee.name)}<tr><th scope="row">{feeName(inLanguage(fee.name))}</th><td><Exact text={money(fee.amount)} /></td></tr>{/each}
    {#each lines as line, n (n)}<tr><th scope="row">{line.name}</th><td><Exact text={money(line.total)} /></td></tr>{/each}
    {#each receipt.taxes.filter((t) => !t.included) as tax (tax.name)}<tr><th scope="row">{tax.name}</th><td><Exact text={money(tax.amount)} /></td></tr>{/each}
    <tr class="all"><th scope="row">{say('total')}</th><td data-total><Exact text={money(total)} /></td></tr>
    {#each receipt.taxes.filter((t) => t.included) as tax, n (n)}<tr class="small dim"><th scope="row">{say('including', { name: taxName(tax, lines.length > 0 || groups?.length === 0) })}</th><td><Exact text={money(tax.amount)} /></td></tr>{/each}
  </tbody>
</table>
