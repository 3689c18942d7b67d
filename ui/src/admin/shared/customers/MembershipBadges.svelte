<!-- The membership schemes that a customer is in. -->
<script lang="ts">
  import type { Customer } from './customer';
  import { t } from 'texts:admin-customers';

  let { customer }: { customer: Pick<Customer, 'memberships'> } = $props();
</script>

{#each customer.memberships ?? [] as { scheme, name, visits_left: n } (scheme)}
  <span class={['tag', { ok: n !== 0 }]} data-member>
    {name}{typeof n === 'number' ? `: ${t('cus.visits_left', { n })}` : ''}
  </span>
{/each}

<style>
  span {
    white-space: normal;
  }
  :global(:is(td, button)) > span {
    margin-inline-start: var(--s1);
  }
</style>
