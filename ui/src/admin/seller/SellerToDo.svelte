<!-- On Today: a reminder for as long as the seller's details are missing. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { loadProfile } from '../../legal/seller';
  import { organization } from '../session.svelte';
  import { word } from 'texts:admin-seller';

  let isMissing = $state(false);

  onMount(async () => {
    const id = organization();
    const profile = id ? await loadProfile(id).catch(() => undefined) : undefined;
    isMissing = !!profile && !profile.seller;
  });
</script>

{#if isMissing}
  <p class="note warn" data-seller-missing>
    <span>{word('seller.missing')} <a href="/admin/looks#seller">{word('seller.add')}</a></span>
  </p>
{/if}

<style>
  .note {
    max-inline-size: none;
    margin-block-end: var(--gap);
  }
</style>
