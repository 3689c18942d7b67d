<!-- The pages about one event: its texts, its dates, its prices. -->
<script lang="ts">
  import Mark from '$admin/shared/example/Mark.svelte';
  import { tell } from 'texts:admin-frame';

  let { event, at }: { event: string; at: (typeof TABS)[number] } = $props();
  const TABS = ['event', 'dates', 'prices', 'attendees'] as const;
</script>

<nav class="tabs" aria-label={tell('tabs')}>
  {#each TABS as tab (tab)}<a href="/admin/{tab}/{event}" aria-current={tab === at ? 'page' : undefined}>{tell(`tab.${tab}`)}</a>{/each}
  <Mark id={event} />
</nav>
