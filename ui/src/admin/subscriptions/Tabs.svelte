<!-- Leads between a subscription's season tickets and its renewal. -->
<script lang="ts">
  import { word } from 'texts:admin-subscriptions';

  let { id, current }: { id: string; current: 'tickets' | 'renewal' } = $props();
</script>

<nav class="tabs sections" aria-label={word('subs.views')}>
  <a href="/admin/subscription/{id}" aria-current={current === 'tickets' ? 'page' : undefined}>
    {word('subs.tickets')}
  </a>
  <a href="/admin/subscription/{id}?view=renewal" aria-current={current === 'renewal' ? 'page' : undefined}>
    {word('subs.renewal')}
  </a>
</nav>
