<!-- Leads an operator to the lost sales, and says how far the search has come. -->
<script lang="ts">
  import { progressOf, readSearch, type Search } from '$admin/shared/lost-sales/sales';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-services';

  /** `count` is that of all organisations. An operator only sees the list of the one that they work for. */
  let { count, isNote = false }: { count: number; isNote?: boolean } = $props();
  const EVERY_MS = 5_000;
  let search: Search | undefined = $state.raw();
  const progress = $derived(search ? progressOf(search) : 'unrestored');
  const elsewhere = $derived(count - (search?.open ?? 0));
  const mayRead = $derived(may('finance'));
  repeat(EVERY_MS, async () => {
    if (mayRead) search = await readSearch().catch(() => search);
  });
</script>

{#if count || search?.since}
  <p class={{ note: isNote, warn: isNote && count > 0 }} data-lost-sales>
    {#if search?.open}<strong>{t('services.lost.open', { n: search.open })}</strong>{/if}
    {#if elsewhere > 0 && (search ?? !mayRead)}{t('services.lost.elsewhere', { n: elsewhere })}{/if}
    {#if progress !== 'unrestored'}{t(`services.lost.${progress}`)}{/if}
    {#if mayRead}<a href="/admin/lost-sales">{t('services.lost')}</a>{/if}
  </p>
{/if}

<style>
  p {
    max-inline-size: none;
    margin: 0;
  }
</style>
