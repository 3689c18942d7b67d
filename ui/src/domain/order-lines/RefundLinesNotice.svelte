<!-- What a refund of tickets does to the order's lines, according to the server's preview. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { chargedLines, lineName, refundedLines } from './lines';
  import { goingWith } from './line-status';
  import { t } from 'texts:lines';

  type Props = { order: Schemas['Order']; tickets: string[]; lines: Schemas['RefundedLine'][] | undefined };
  let { order, tickets, lines }: Props = $props();
  const included = $derived(refundedLines(order, lines).map(({ name, amount }) => `${name} (${money(amount)})`));
  const later = $derived(goingWith(order, tickets).map(lineName));
  const staying = $derived(chargedLines(order).filter(({ kind, refunded }) => kind !== 'extra' && !refunded));
</script>

{#snippet sentence(key: 'included' | 'later' | 'staying', names: string[])}
  {#if names.length}
    <p class="small" data-refund-lines={key}><Filled text={t(`lines.refund.${key}`)} lines={names.join(' · ')} /></p>
  {/if}
{/snippet}

{@render sentence('included', included)}
{@render sentence('later', later)}
{@render sentence('staying', staying.map(lineName))}
