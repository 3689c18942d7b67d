<!-- Says that a list or a report lacks orders, because an operator has given up a lost file of the archive. -->
<script lang="ts">
  import { date, localZone } from '../../i18n/format';
  import Filled from '../../parts/Filled.svelte';
  import { tell } from 'texts:admin';
  import { archive } from './gap.svelte';

  const day = (at: string) => date(at, localZone, { dateStyle: 'medium' });
</script>

{#if archive.gap}
  {@const { orders, from, to } = archive.gap}
  {@const dates = day(from) === day(to) ? day(from) : `${day(from)} – ${day(to)}`}
  <p class="note small" data-archive-gap><Filled text={tell('archive.gap', { n: orders })} {dates} /></p>
{/if}

<style>
  p {
    max-inline-size: none;
  }
</style>
