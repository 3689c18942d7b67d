<!-- A gift voucher that was bought with tickets, alone on the page so that no ticket is printed with it. -->
<script lang="ts">
  import type { Schemas } from '../api/client';
  import { say } from '../i18n/words.svelte';
  import Voucher from '../paying/Voucher.svelte';
  import { tell } from '../paying/words';

  let { line, back }: { line: Schemas['OrderLine']; back: string } = $props();
  $effect(() => void scrollTo(0, 0));
</script>

<div class="wrap stack">
  <h1 class="no-print">{say('gift')}</h1>
  <Voucher value={line.price} message={line.gift?.message ?? ''} code={line.gift?.code ?? undefined} />
  <p class="row no-print">
    <button class="button main" type="button" onclick={() => print()}>{tell('gift.print')}</button>
    <a class="button" href={back}>{tell('gift.back')}</a>
  </p>
  <p class="small dim no-print">{tell('gift.secret')}</p>
</div>

<style>
  div {
    padding-block: var(--s5) var(--s7);
  }
</style>
