<!-- Says whose benefits the basket has. Where several people with the address are members, the buyer chooses. -->
<script lang="ts">
  import type { Problem } from '$lib/api/problem';
  import type { BasketContents, Line } from '$shop/basket/contents.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import type { Member } from '$domain/memberships/membership-api';
  import { t } from 'texts:members';

  let { contents, lines, members }: { contents: BasketContents; lines: Line[]; members: Member[] } = $props();
  const singles = $derived(lines.filter(({ hold }) => !hold.package));
  let problem: Problem | undefined = $state.raw();

  /** A hold does not say whose it is. Unless a presale decides, the server takes the person whom it lists first. */
  const customerOf = ({ item, show }: Line) =>
    item.customer ?? (show.showtime.presales?.length ? undefined : members[0]?.customer);

  async function choose(customer: string): Promise<void> {
    const refusals = await Promise.all(singles.map((line) => contents.setCustomer(line, customer)));
    problem = refusals.find((refusal) => refusal);
  }
</script>

{#if members.length > 1 && singles.length}
  <fieldset data-booking-as>
    <legend><strong>{t('members.offer.whose')}</strong></legend>
    {#key problem}
      {#each members as { customer, name } (customer)}
        <label class="check">
          <input
            type="radio"
            name="member"
            checked={singles.every((line) => customerOf(line) === customer)}
            onchange={() => choose(customer)}
          />
          {name}
        </label>
      {/each}
    {/key}
    {#if problem}<ProblemBox {problem} />{/if}
  </fieldset>
{:else if members[0]}
  {const { organization, name, email } = $derived(members[0])}
  <p class="small"><a href="/member?of={organization}">{t('members.offer.member', { name: name || email })}</a></p>
{/if}
