<!-- Says so if a gift voucher at the checkout pays less than it holds because of a dispute. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { balanceOf } from './codes';
  import { t } from 'texts:paying';

  let { organization, code }: { organization: string; code: string } = $props();
  // Props are read again with every new quote, but a derived value only changes with the code.
  const sameCode = $derived(code);
</script>

{#await balanceOf(organization, sameCode) then found}
  {#if found?.withheld}
    <p class="small dim"><Filled text={t('balance.withheld.rest')} sum={money(found.withheld)} /></p>
  {/if}
{/await}
