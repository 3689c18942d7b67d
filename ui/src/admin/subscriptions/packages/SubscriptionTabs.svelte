<!-- Leads between the parts of a subscription. -->
<script lang="ts">
  import { may } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-subscriptions';

  const TABS = ['tickets', 'renewal', 'waitlist', 'import'] as const;
  let { id, current }: { id: string; current: (typeof TABS)[number] } = $props();
</script>

<nav class="tabs sections" aria-label={t('subs.views')}>
  {#each TABS.filter((tab) => tab !== 'import' || may('manage')) as tab (tab)}
    {const query = $derived(tab === 'tickets' ? '' : `?view=${tab}`)}
    <a href="/admin/subscription/{id}{query}" aria-current={tab === current ? 'page' : undefined}>
      {t(`subs.${tab}`)}
    </a>
  {/each}
</nav>
