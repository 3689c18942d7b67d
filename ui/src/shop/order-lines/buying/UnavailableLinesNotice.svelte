<!-- Names what was chosen without a hold and can no longer be bought, and lets the buyer go on without it. -->
<script lang="ts">
  import type { WantedLines } from '$shop/basket/wanted-lines.svelte';
  import { list } from '$lib/i18n/format';
  import type { Shortfall } from './shortfall';
  import { t } from 'texts:buying';

  let { shortfall, onaccept }: { shortfall: Shortfall; onaccept: (rest: WantedLines) => void } = $props();
</script>

<div class="note bad" role="alert">
  <h2>{t('unavailable', { names: list(shortfall.names) })}</h2>
  <p>{t('unavailable.more')}</p>
  <button class="button small" type="button" onclick={() => onaccept(shortfall.rest)}>{t('unavailable.go')}</button>
</div>
