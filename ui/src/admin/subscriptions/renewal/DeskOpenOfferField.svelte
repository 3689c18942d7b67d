<!-- Shows a customer's open offers in the subscriptions that they are buying, and asks whether the sale replaces them. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { customersAt } from '$admin/shared/customers/customer';
  import { ticketsIn } from '$admin/shared/desk/places';
  import { readRights, type Right, seatsOf } from './renewal';
  import { t } from 'texts:admin-renewal';

  /** The answer is `undefined` while nothing is asked. */
  type Props = {
    buyer: { customer: string } | { email: string };
    holds: Schemas['Hold'][];
    onanswer: (replaces: boolean | undefined) => void;
  };
  let { buyer, holds, onanswer }: Props = $props();
  const OPEN: Right['state'][] = ['draft', 'open', 'moving', 'paused', 'impossible'];
  const TYPING_MS = 300;
  const who = $derived('customer' in buyer ? buyer.customer : /^\S+@\S+$/.exec(buyer.email.trim().toLowerCase())?.[0]);

  /** A household can share an address. */
  async function readRightsOf(key: string): Promise<Right[]> {
    const customers = 'customer' in buyer ? [key] : (await customersAt(key)).map(({ id }) => id);
    return (await Promise.all(customers.map((customer) => readRights({ customer })))).flat();
  }
  const rights = new Query(() => who, readRightsOf, { waitMs: TYPING_MS, onvalue: () => (chosen = undefined) });
  const bought = (right: Right) => holds.find((hold) => hold.package?.id === right.package);
  const offers = $derived(rights.current?.filter((right) => OPEN.includes(right.state) && bought(right)) ?? []);

  /** As on the server, fewer seats are an addition, and so are any beside an offer from the waitlist. */
  function isReplaced(right: Right): boolean {
    const hold = bought(right);
    return !!hold && right.origin !== 'waitlist' && ticketsIn(hold) >= right.seats.length;
  }
  let chosen: boolean | undefined = $state();
  const replaces = $derived(chosen ?? offers.some(isReplaced));
  $effect(() => {
    onanswer(offers.length ? replaces : undefined);
    return () => onanswer(undefined);
  });

  /** For a clerk who sells faster than the address is looked up. If that fails, the sale can go on. */
  export async function hasUnseenOffer(): Promise<boolean> {
    if (!who || rights.isCurrent || rights.problem) return false;
    await rights.reload();
    return rights.isCurrent ? offers.length > 0 : !rights.problem;
  }
</script>

{#if rights.problem}<Refusal problem={rights.problem} retry={rights.reload} />{/if}
{#if offers.length}
  <div class="note warn" role="status" data-open-offer>
    <p>
      <strong>{t('renew.replaces')}</strong>
      {#each offers as right (right.id)}<br /><Exact
          text="{'email' in buyer ? `${right.name}, ` : ''}{right.package_name}: {seatsOf(right)}"
        />{/each}
    </p>
    <label class="check">
      <input type="checkbox" bind:checked={() => replaces, (value) => (chosen = value)} />
      {t('renew.replaces.check')}
    </label>
    <p class="small">{t(replaces ? 'renew.replaces.yes' : 'renew.replaces.no')}</p>
  </div>
{/if}
