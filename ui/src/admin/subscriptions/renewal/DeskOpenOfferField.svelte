<!-- Shows a customer's open offers in the subscriptions that they are buying, and asks whether the sale replaces them. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { ticketsIn } from '$admin/shared/desk/places';
  import { readRights, type Right, seatsOf } from './renewal';
  import { t } from 'texts:admin-renewal';

  /** The answer is `undefined` while nothing is asked. */
  type Props = { customer: string; holds: Schemas['Hold'][]; onanswer: (replaces: boolean | undefined) => void };
  let { customer, holds, onanswer }: Props = $props();
  const OPEN: Right['state'][] = ['draft', 'open', 'moving', 'paused', 'impossible'];
  const rights = new Query(
    () => customer,
    (id) => readRights({ customer: id }),
  );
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
</script>

{#if rights.problem}<Refusal problem={rights.problem} retry={rights.reload} />{/if}
{#if offers.length}
  <div class="note warn" role="status" data-open-offer>
    <p>
      <strong>{t('renew.replaces')}</strong>
      {#each offers as right (right.id)}<br /><Exact text="{right.package_name}: {seatsOf(right)}" />{/each}
    </p>
    <label class="check">
      <input type="checkbox" bind:checked={() => replaces, (value) => (chosen = value)} />
      {t('renew.replaces.check')}
    </label>
    <p class="small">{t(replaces ? 'renew.replaces.yes' : 'renew.replaces.no')}</p>
  </div>
{/if}
