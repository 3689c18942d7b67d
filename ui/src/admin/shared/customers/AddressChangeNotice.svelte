<!-- Says what happens to a customer's links when their e-mail address is changed or removed. -->
<script lang="ts">
  import { list } from '$lib/i18n/format';
  import { emailsExcept } from './household';
  import { t } from 'texts:admin-links';

  let { before, now }: { before: string[]; now: string[] } = $props();
  const lost = $derived(emailsExcept(before, now));
</script>

<div aria-live="polite" class={{ vh: !lost.length }}>
  {#if lost.length}
    <p class="small">
      {t('links.moved', { email: list(lost) })}
      {#if now.length}{t('links.moved.sent')}{/if}
    </p>
  {/if}
</div>

<style>
  p {
    margin: 0;
    overflow-wrap: anywhere;
  }
</style>
