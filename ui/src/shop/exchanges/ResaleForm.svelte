<!-- Returning tickets for resale: which ones, and what each brings if it sells. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { t } from 'texts:order+exchange';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { losesSpace } from '$shop/orders/refunds';
  import { explained } from './exchange-text';

  type Props = {
    order: Schemas['Order'];
    tickets: Schemas['Ticket'][];
    options: Record<string, Schemas['TicketOptions']>;
    headers: Record<string, string>;
    nameOf: (ticket: Schemas['Ticket']) => string;
    /** The text of the order's button for refunds. */
    refundLabel: string;
    /** The terms, if they are not those for single tickets. */
    how?: string;
    onchanged: () => Promise<void>;
    onclose: () => void;
  };
  let { order, tickets, options, headers, nameOf, refundLabel, how, onchanged, onclose }: Props = $props();
  let chosenIds: string[] = $state([]);
  let heading: HTMLElement | undefined = $state();
  const chosen = $derived(tickets.filter(({ id }) => chosenIds.includes(id)));
  const refunds = $derived(tickets.flatMap(({ id }) => (options[id]?.resale && options[id].refund) ?? []));
  const work = new Work();
  const problem = $derived(
    work.problem?.reason?.startsWith('companion-')
      ? { code: 'resale.companion', status: work.problem.status }
      : work.problem && explained(work.problem),
  );
  onMount(() => heading?.focus());

  async function offer(): Promise<void> {
    const request = { params: { path: { order: order.id } }, headers, body: { tickets: chosen.map(({ id }) => id) } };
    // A refusal may mean that the page is out of date, so the order is read again either way.
    await given(client.POST('/api/v1/orders/{order}/returns', request)).finally(onchanged);
    onclose();
    document.getElementById('returned')?.focus();
  }
</script>

<fieldset class="note stack no-print" aria-labelledby="resale-title">
  <h2 id="resale-title" tabindex="-1" bind:this={heading}>{t('resale.which')}</h2>
  <p class="small">{how ?? t('resale.how')}</p>
  {#if refunds.length}
    <p class="note warn small">
      {t(refunds.some(({ keep_fees }) => keep_fees) ? 'resale.or_refund' : 'resale.or_full_refund', {
        button: refundLabel,
      })}
    </p>
  {/if}
  {#each tickets as ticket (ticket.id)}
    {const amount = $derived(options[ticket.id]?.resale?.amount)}
    {#if amount}
      <label class="check">
        <input
          type="checkbox"
          value={ticket.id}
          bind:checked={
            () => chosenIds.includes(ticket.id),
            (on) => (chosenIds = on ? [...chosenIds, ticket.id] : chosenIds.filter((id) => id !== ticket.id))
          }
        />
        <span>
          <Exact text={nameOf(ticket)} /><br />
          <span class="small"><Filled text={t('resale.amount')} sum={money(amount)} /></span>
          {#if ticket.holder}<br /><span class="small">{t('ticket.passed', { name: ticket.holder.name })}</span>{/if}
        </span>
      </label>
    {/if}
  {/each}
  <div role="status">
    {#if losesSpace(order, chosen)}<p class="note warn small">{t('resale.space')}</p>{/if}
  </div>
  {#if problem}<ProblemBox {problem} />{/if}
  <p class="row">
    <button class="button main" type="button" disabled={!chosen.length || work.busy} onclick={() => work.do(offer)}>
      {chosen.length ? t('resale.do', { n: chosen.length }) : t('resale.do.none')}
    </button>
    <button class="button quiet" type="button" onclick={onclose}>{t('return.not')}</button>
  </p>
</fieldset>
