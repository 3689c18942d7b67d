<!-- What the customer's memberships give them at this performance. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { discountText } from '$admin/subscriptions/memberships/benefit-text';
  import { t } from 'texts:admin-memberships';
  import { sumOf } from '$admin/shared/desk/basket';
  import type { Sale } from './sale.svelte';

  let { sale }: { sale: Sale } = $props();
  const types = $derived(sale.desk.showtime.price_tiers.flatMap((tier) => tier.ticket_types ?? []));

  /** The server counts held tickets only against a membership that exists. */
  function leftOf({ scheme, tickets_left: left }: Schemas['MemberEntitlement']): number {
    const { held, member } = sale;
    if (held?.joining !== scheme || member.standing.badges.some((badge) => badge.scheme === scheme)) return left;
    const used = [...held.places, ...(held.areas ?? [])].filter((one) => one.member_benefit === 'price');
    return Math.max(0, left - sumOf(used.map((one) => ('quantity' in one ? one.quantity : 1))));
  }
</script>

{#each sale.member.standing.benefits as one (one.scheme)}
  {const names = $derived(new Set(types.flatMap(({ id, name }) => (one.ticket_types.includes(id) ? name : []))))}
  {const limited = $derived([...(one.discount ? [discountText(one.discount)] : []), ...names].join(', '))}
  {const all = $derived(
    [
      limited && `${limited}: ${t('mem.left', { n: leftOf(one), of: one.tickets })}`,
      one.waives_fees && t('mem.no_fees'),
      one.free_companion && t('mem.companion'),
    ].filter(Boolean),
  )}
  {#if all.length}<p class="note small" data-benefits><strong>{one.name}</strong> · {all.join(' · ')}</p>{/if}
{/each}
{#if sale.isPresale}<p class="note small" data-in-presale>{t('mem.in_presale')}</p>{/if}
{#if sale.isJoining && sale.items.length}<p class="small dim">{t('mem.not_reserved')}</p>{/if}

<style>
  p {
    margin-block: 0;
  }
</style>
