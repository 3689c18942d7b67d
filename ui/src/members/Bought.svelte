<!-- What comes next for a membership that has been paid for: the card, or the link that passes a gift on. -->
<script lang="ts">
  import type { Schemas } from '../api/client';
  import { copy } from '../parts/copy';
  import { tell } from './words';

  let { membership }: { membership: Schemas['BoughtMembership'] } = $props();
  let isCopied = $state(false);
</script>

{#if membership.gift_url}
  {@const url = membership.gift_url}
  <div class="small">{tell('bought.pass')}</div>
  <p class="small dim" translate="no" data-gift-link>{url}</p>
  <button class="button small" type="button" aria-live="polite" onclick={async () => (isCopied = await copy(url))}>
    {tell(isCopied ? 'bought.copied' : 'bought.copy')}
  </button>
{:else}
  <div class="small dim">{tell(membership.gift ? 'bought.activated' : 'bought.card')}</div>
{/if}

<style>
  p {
    margin-block: var(--s2);
    user-select: all;
  }
</style>
