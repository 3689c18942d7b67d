<!-- The passes that include the performance on the desk. -->
<script lang="ts">
  import { isSoldAtDesk, readSubscriptions } from '$admin/shared/subscriptions/subscription';
  import { t } from 'texts:admin-desk';

  let { showtime, query }: { showtime: string; query: string } = $props();
  // They are only shortcuts: the list of performances has them too.
  const reading = readSubscriptions().catch(() => []);
</script>

{#await reading then all}
  {const passes = $derived(
    all.filter((one) => one.pass && isSoldAtDesk(one) && one.dates.some((date) => date.showtime === showtime)),
  )}
  {#if passes.length}
    <nav class="row" aria-label={t('desk.passes')}>
      <span class="dim">{t('desk.passes')}</span>
      {#each passes as { id, name } (id)}<a class="button" href="/admin/sale/{id}{query}">{name}</a>{/each}
    </nav>
  {/if}
{/await}
