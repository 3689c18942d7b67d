<!-- The membership schemes that a customer is in. -->
<script lang="ts">
  import type { Customer } from './customer';

  let { customer }: { customer: Pick<Customer, 'memberships'> } = $props();
</script>

{#each customer.memberships ?? [] as { scheme, name } (scheme)}<span class="tag ok" data-member>{name}</span>{/each}

<style>
  span {
    white-space: normal;
  }
  :global(:is(td, button)) > span {
    margin-inline-start: var(--s1);
  }
</style>
