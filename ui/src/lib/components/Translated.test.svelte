<!-- Texts that change, alone and beside others, and blocks that begin with a text. -->
<script lang="ts">
  import Filled from './Filled.svelte';

  let n = $state(2);
  export const set = (to: number): void => void (n = to);
</script>

<p>{n === 2 ? 'two' : 'three'} seats, <b>free</b> for all.</p>
<p><Filled text={'Pay {price} now.'} price="€{n}.00" /></p>
<p>{#if n === 2}few <i>of</i> them{:else}many{/if}</p>
