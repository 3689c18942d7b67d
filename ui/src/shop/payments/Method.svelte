<!-- Card or bank transfer, and what a transfer means. Where there is no card to choose, only the latter. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { tell } from './words';

  type Props = { byTransfer: boolean; takesCards: boolean; payBy: string; zone: string; buying: 'tickets' | 'gift' | 'donation' | 'membership' };
  let { byTransfer = $bindable(), takesCards, payBy, zone, buying }: Props = $props();
</script>

<fieldset>
  <legend><strong>{tell(takesCards ? 'way' : 'way.transfer')}</strong></legend>
  {#if takesCards}
    <label class="check"><input type="radio" name="way" checked={!byTransfer} onchange={() => (byTransfer = false)} /> {tell('way.card')}</label>
    <label class="check"><input type="radio" name="way" checked={byTransfer} onchange={() => (byTransfer = true)} aria-describedby="way-more" /> {tell('way.transfer')}</label>
  {/if}
  <div class="small" class:vh={takesCards && !byTransfer} id="way-more"><Filled text={tell(`way.transfer.${buying}`)} day={day(payBy, zone)} /></div>
</fieldset>
