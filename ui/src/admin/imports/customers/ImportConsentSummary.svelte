<!-- How many of the list's customers will allow and refuse marketing. -->
<script lang="ts">
  import { word } from 'texts:admin-customers';
  import type { Run } from './customer-import.svelte';

  let { counts }: { counts: Run['consents'] } = $props();
  const answered = $derived(counts.filter(({ granted, refused, overruled }) => granted || refused || overruled));
</script>

<section>
  <h3>{word('cus.import.consents')}</h3>
  {#each answered as { channel, granted, refused, overruled } (channel)}
    <p>
      <strong>{word(`cus.channel.${channel}`)}:</strong>
      {word('cus.import.granted', { n: granted })}
      {word('cus.import.refusing', { n: refused })}
      {#if overruled}{word('cus.import.overruled', { n: overruled })}{/if}
    </p>
  {:else}
    <p>{word('cus.import.consents.none')}</p>
  {/each}
</section>

<style>
  p {
    margin-block: var(--s1) 0;
  }
</style>
