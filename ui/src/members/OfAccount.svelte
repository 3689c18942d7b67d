<!-- On the account page: the way to the customer's card, if they have one at this organization. -->
<script lang="ts">
  import { readMember } from './api';
  import { tell } from './words';

  let { organization }: { organization: string } = $props();
</script>

{#await readMember(organization).catch(() => undefined) then member}
  {#if member?.memberships.length}
    <p><a class="button small" href="/member?of={organization}">{tell('join.card')}</a></p>
  {/if}
{/await}
