<!-- The customer of a sale, reservation or order, with their access needs. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { problemOf } from '$lib/api/problem';
  import Refusal from '$admin/kit/Refusal.svelte';
  import AccessNeedsNotice from './AccessNeedsNotice.svelte';
  import MembershipBadges from './MembershipBadges.svelte';
  import { customerName, type Profile, readCustomer } from './customer';
  import { t } from 'texts:admin-customers';

  let { id, onremove, children }: { id: string; onremove?: () => void; children?: Snippet<[Profile]> } = $props();
  // The customer is read again only if the id differs, not whenever the object that holds it is replaced.
  const wanted = $derived(id);
  const reading = $derived(readCustomer(wanted));
</script>

{#snippet remove()}
  {#if onremove}<button
      class="button quiet push"
      type="button"
      aria-label="{t('remove')}: {t('cus.customer')}"
      onclick={onremove}
    >
      {t('remove')}
    </button>{/if}
{/snippet}

<div class="stack" data-chosen aria-live="polite">
  {#await reading then customer}
    <div class="row">
      <a class="strong" href="/admin/customer/{customer.id}">{customerName(customer)}</a><MembershipBadges
        {customer}
      />{@render remove()}
    </div>
    <AccessNeedsNotice {customer} />
    {@render children?.(customer)}
  {:catch error}
    <Refusal problem={problemOf(error)} />
    {@render remove()}
  {/await}
</div>

<style>
  .stack {
    gap: var(--s2);
    min-block-size: var(--control);
    align-content: center;
    overflow-wrap: anywhere;
  }
</style>
