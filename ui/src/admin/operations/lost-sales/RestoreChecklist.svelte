<!-- What only the old log can tell, so that staff have to ask each other. Even a log that was read may lack its end. -->
<script lang="ts">
  import { sayIf } from '$lib/i18n/words.svelte';
  import { logGapOf, type Search } from '$admin/shared/lost-sales/sales';
  import { t } from 'texts:admin-lost-sales';

  let { search }: { search: Search } = $props();
  const gap = $derived(logGapOf(search));
</script>

<details class="slip" open={!!gap} data-checklist={gap ?? 'read'}>
  <summary class="strong">{t('lost.check')}</summary>
  <p class={{ strong: gap }}>{t(gap ? `lost.log.${gap}` : 'lost.log.end')}</p>
  <ul>
    {#each search.checklist as item (item)}
      <li><strong>{sayIf(`lost.check.${item}`) ?? item}</strong> {sayIf(`lost.check.${item}.do`)}</li>
    {/each}
  </ul>
</details>

<style>
  details {
    margin-block-end: var(--gap);
  }
  summary {
    min-block-size: var(--control);
  }
  p {
    max-inline-size: none;
  }
  ul {
    columns: 24rem;
    column-gap: var(--s6);
    margin: 0;
    padding-inline-start: var(--s4);
  }
  li {
    break-inside: avoid;
    padding-block-end: var(--s2);
  }
</style>
