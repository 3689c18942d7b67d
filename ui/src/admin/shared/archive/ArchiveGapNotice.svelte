<!-- Says that a list or a report lacks orders, because an operator has given up a lost file of the archive. -->
<script lang="ts">
  import Filled from '$lib/components/Filled.svelte';
  import { dateOnly } from '$admin/kit/time/days';
  import { t } from 'texts:admin';
  import { archive } from './archive-gap.svelte';
</script>

{#if archive.gap}
  {const { orders, from, to } = $derived(archive.gap)}
  {const dates = $derived(dateOnly(from) === dateOnly(to) ? dateOnly(from) : `${dateOnly(from)} – ${dateOnly(to)}`)}
  <p class="note small" data-archive-gap><Filled text={t('archive.gap', { n: orders })} {dates} /></p>
{/if}

<style>
  p {
    max-inline-size: none;
  }
</style>
