<!-- On the page of an event or a subscription: who can book when, and the way on to the seats or the queue. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import { day } from '$lib/i18n/format';
  import { seatsLink } from '$lib/navigation/router.svelte';
  import { hasBegun, presalesOf, type Sale } from '$domain/memberships/presale-rules';
  import PresaleTimetable from './PresaleTimetable.svelte';
  import { t } from 'texts:members';

  type Props = {
    sale: Sale & { queue?: boolean | null; starts_at?: string };
    zone: string;
    /** Whether this is the page's main button. */
    isMain?: boolean;
  };
  let { sale, zone, isMain = false }: Props = $props();
  const [first] = $derived(presalesOf(sale, now()));
  const isOpen = $derived(hasBegun(first?.from, now()));
  const text = $derived(t(isOpen ? 'members.presale.book' : 'members.presale.ways'));
</script>

{#if first}
  <div>
    <PresaleTimetable {sale} {zone} namesGeneralSale={false} />
    {#if !sale.queue}
      <a
        class={['button', { small: !isMain, main: isMain && isOpen }]}
        href={seatsLink(sale.id)}
        aria-label={sale.starts_at && !isMain ? `${text}, ${day(sale.starts_at, zone)}` : undefined}
      >
        {text}
      </a>
    {/if}
  </div>
{/if}

<style>
  div {
    flex-basis: 100%;
  }
  a {
    margin-block: var(--s2);
  }
  :global(.next-date) a {
    inline-size: 100%;
    margin-block-end: 0;
  }
</style>
