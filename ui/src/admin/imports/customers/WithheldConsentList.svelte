<!-- The lines whose yes does not count because something casts doubt on it. -->
<script lang="ts">
  import { t } from 'texts:admin-customers';
  import { nameOf } from '$admin/imports/lists/ImportColumnFields.svelte';
  import type { Row } from './rows';
  import { withheldIn } from './withheld-consents';

  let { rows }: { rows: Row[] } = $props();
  const PAGE = 20;
  const LINES_MAX = 10;
  let shown = $state(PAGE);
  const reasons = $derived(withheldIn(rows));
  const numbers = (lines: number[]) => lines.slice(0, LINES_MAX).join(', ') + (lines.length > LINES_MAX ? ', …' : '');
</script>

{#if reasons.length}
  <section>
    <h3>{t('cus.import.withheld')}</h3>
    <p>{t('cus.import.withheld.lead')}</p>
    <ul>
      {#each reasons.slice(0, shown) as { kind, column, text, lines } (lines[0])}
        <li>
          {t(`cus.import.withheld.${kind}`, { column: column ? nameOf(column) : '', text })}
          <span class="dim">{t('cus.import.withheld.lines', { n: lines.length, lines: numbers(lines) })}</span>
        </li>
      {/each}
    </ul>
    {#if reasons.length > shown}
      <button class="button" type="button" onclick={() => (shown += PAGE)}>{t('more')}</button>
    {/if}
  </section>
{/if}

<style>
  p,
  ul {
    margin-block: var(--s1) 0;
    overflow-wrap: anywhere;
  }
</style>
