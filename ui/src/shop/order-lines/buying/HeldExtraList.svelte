<!-- The extras for one performance in the basket. Each step changes the hold, which keeps the stock with the seats. -->
<script lang="ts">
  import { type Problem, told } from '$lib/api/problem';
  import type { BasketContents, Line } from '$shop/basket/contents.svelte';
  import { extrasOf } from '$domain/basket/tickets';
  import type { Offers, Visit } from '$shop/order-lines/offers.svelte';
  import { type Choice, rowsOf, stepped } from './extra-choices';
  import ExtraQuantityList from './ExtraQuantityList.svelte';
  import { t } from 'texts:buying';

  type Props = { line: Line; contents: BasketContents; offers: Offers; visits: Visit[] };
  let { line, contents, offers, visits }: Props = $props();
  const { showtime, extras: held = [] } = $derived(line.hold);
  const rows = $derived(
    rowsOf(offers.extrasAt(showtime, visits), { chosen: extrasOf(held), held, tickets: line.tickets.length }),
  );
  let refusal: { id: string; text: string } | undefined = $state.raw();

  function explain(problem: Problem, name: string): string {
    if (problem.reason === 'extra-sold-out') return t('extras.refused.sold_out', { name });
    if (problem.reason === 'one-extra-per-ticket') return t('extras.per_ticket');
    return problem.reason === 'extra-not-on-sale' ? t('extras.refused.closed', { name }) : told(problem);
  }

  async function step(choice: Choice, by: number): Promise<void> {
    refusal = undefined;
    const offer = offers.extras[showtime]?.find(({ id }) => id === choice.id);
    const problem = await contents.changeExtras(line, (all) => stepped(all, choice, by));
    if (problem) refusal = { id: choice.id, text: explain(problem, offer?.name ?? '') };
    if (problem || typeof offer?.left === 'number') await offers.loadExtras(showtime);
  }
</script>

<ExtraQuantityList {rows} {refusal} onstep={step} />
