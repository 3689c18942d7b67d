<!-- How many of the list's customers will allow and refuse marketing. -->
<script lang="ts">
  import { t } from 'texts:admin-customers';
  import type { Run } from './customer-import.svelte';

  let { counts }: { counts: Run['consents'] } = $props();
  const answered = $derived(counts.filter(({ granted, refused, overruled }) => granted || refused || overruled));
</script>

<section>
  <h3>{t('cus.import.consents')}</h3>
  {#each answered as { channel, granted, refused, overruled } (channel)}
    <p>
      <strong>{t(`cus.channel.${channel}`)}:</strong>
      {t('cus.import.granted', { n: granted })}
      {t('cus.import.refusing', { n: refused })}
      {#if overruled}{t('cus.import.overruled', { n: overruled })}{/if}
    </p>
  {:else}
    <p>{t('cus.import.consents.none')}</p>
  {/each}
</section>

<style>
  p {
    margin-block: var(--s1) 0;
  }
</style>
