<!-- Whether two amounts that should be equal are. -->
<script lang="ts">
  import Filled from '$lib/components/Filled.svelte';
  import { signedIn } from '$admin/kit/money/format';
  import { shared } from '$admin/kit/money/words';

  let { difference, currency, label }: { difference: number; currency: string; label?: string } = $props();
</script>

<span class="tag push {difference ? 'warn' : 'ok'}">
  {#if difference}<Filled text={shared('books.differs')} amount={signedIn(currency)(difference)} />{:else}{label ?? shared('books.agrees')}{/if}
</span>
