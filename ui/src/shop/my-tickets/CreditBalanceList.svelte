<!-- The credit that the listed orders and customer records have, for each organisation and currency. -->
<script lang="ts">
  import { meta, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { brandOf } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { creditOf } from '$shop/payments/credit';
  import { t } from 'texts:tickets';

  let { sources }: { sources: Pick<Schemas['Order'], 'credit' | 'organization'>[] } = $props();
</script>

<!-- It is folded, so that tonight's code stays on the first screen. -->
{#each creditOf(sources) as { id, code, balance, organization } (id)}
  <details class="note good" data-credit>
    <summary>
      <strong><Filled text={t('credit.has')} sum={money(balance)} /></strong>
      <span class="small">
        {#if !meta('house').length}
          {#await brandOf(organization) then house}{house ? `${house.name}.` : ''}{/await}
        {/if}
        {t('credit.lasts')} <u>{t('credit.use')}</u>
      </span>
    </summary>
    <p class="small">{t('credit.how')} <strong class="num"><Exact text={code} /></strong></p>
  </details>
{/each}

<style>
  details {
    margin-block: 0 var(--s4);
  }
  summary {
    flex-direction: column;
    align-items: flex-start;
    inline-size: auto;
    text-decoration: none;
  }
  p {
    margin-block-start: var(--s2);
  }
</style>
