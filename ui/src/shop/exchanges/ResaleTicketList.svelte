<!-- The tickets that were returned for resale, and taking them back. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { inWords } from '$domain/showtimes/rows';
  import { returnedSeat } from './resale';
  import { explained } from './exchange-text';
  import { t } from 'texts:exchange';

  type Props = {
    order: Schemas['Order'];
    tickets: Schemas['Ticket'][];
    headers: Record<string, string>;
    nameOf: (ticket: Schemas['Ticket']) => string;
    onchanged: () => Promise<void>;
  };
  let { order, tickets, headers, nameOf, onchanged }: Props = $props();
  const work = new Work();
  let takenBack = $state('');
  const taken = $derived(order.tickets.find(({ id, state }) => id === takenBack && state === 'valid'));
  const STATES = ['offered', 'wanted_back', 'sold'] as const;
  const focus = (element: HTMLElement) => element.focus();
  const seatName = (label: string) => inWords([label])[0] ?? label;

  async function takeBack(ticket: string): Promise<void> {
    takenBack = ticket;
    const params = { path: { ticket } };
    await given(client.DELETE('/api/v1/tickets/{ticket}/return', { params, headers })).finally(onchanged);
  }
</script>

{#if tickets.some(({ resale }) => resale)}
  <section class="note no-print">
    <h2 id="returned" tabindex="-1">{t('resale.list')}</h2>
    <ul class="plain stack">
      {#each tickets as ticket (ticket.id)}
        {const resale = $derived(STATES.find((one) => one === ticket.resale))}
        {#if resale}
          {const isUnsold = $derived(resale === 'offered' && Date.parse(ticket.starts_at) < now())}
          {const before = $derived(returnedSeat(order.history, ticket))}
          <li class="row" data-resale={resale}>
            <span class="about">
              <strong id="returned-{ticket.id}"><Exact text={nameOf(ticket)} /></strong><br />
              <span class="small" role="status">{t(isUnsold ? 'resale.unsold' : `resale.${resale}`)}</span>
              {#if before}
                <br /><span class="small">
                  <Filled text={t('resale.moved')} seat={seatName(before)} />
                  {#if resale !== 'sold'}<Filled text={t('resale.moved.back')} seat={seatName(ticket.label)} />{/if}
                </span>
              {/if}
            </span>
            {#if resale === 'offered'}
              <button
                class="button small"
                type="button"
                aria-describedby="returned-{ticket.id}"
                disabled={work.busy}
                onclick={() => work.do(() => takeBack(ticket.id))}
              >
                {t('resale.take')}
              </button>
            {/if}
          </li>
        {/if}
      {/each}
    </ul>
    {#if work.problem}<ProblemBox problem={explained(work.problem)} />{/if}
  </section>
{/if}
{#if taken}
  <p class="note good no-print" tabindex="-1" {@attach focus}>
    {t('resale.taken')}
    {#if returnedSeat(order.history, taken)}<Filled text={t('resale.taken.moved')} seat={seatName(taken.label)} />{/if}
  </p>
{/if}

<style>
  .about {
    flex: 0 1 30rem;
  }
</style>
