<!-- The tickets of an offer, each with its ticket type. A change never releases the seats that stay. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { typePrice } from '$shop/basket/type-price';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { includedReductions } from '$domain/orders/reductions';
  import { seatNamed } from '$domain/showtimes/rows';
  import Ask from './Ask.svelte';
  import { holdBody, type OfferedTicket, ticketsOf } from './offer-tickets';
  import { t } from 'texts:waitlist';

  type Props = { hold: Schemas['Hold']; busy: boolean; onchange: (body: Schemas['HoldBody']) => Promise<void> };
  let { hold, busy, onchange }: Props = $props();
  const tickets = $derived(ticketsOf(hold));
  const hasTypes = $derived(tickets.some((ticket) => ticket.ticket_types?.length));
  let removing: OfferedTicket | undefined = $state.raw();
  let heading: HTMLElement | undefined = $state();
  /** Changes are sent one after the other, each based on the answer to the one before. */
  let sending = Promise.resolve();

  const nameOf = (ticket: OfferedTicket) => ('area' in ticket ? ticket.label : seatNamed(ticket.label).seat);

  function setType(at: number, select: HTMLSelectElement): void {
    const { value } = select;
    sending = sending.then(async () => {
      await onchange(holdBody(tickets.map((one, n) => (n === at ? { ...one, ticket_type: value } : one))));
      // After a refusal the field shows what is held.
      select.value = tickets[at]?.ticket_type ?? '';
    });
  }

  async function remove(): Promise<void> {
    const body = holdBody(tickets.filter((one) => one !== removing));
    removing = undefined;
    await onchange(body);
    await tick();
    heading?.focus();
  }
</script>

<h3 class={{ vh: !hasTypes && tickets.length < 2 }} tabindex="-1" bind:this={heading}>
  {t(hasTypes ? 'offer.who' : 'tickets')}
</h3>
{#if hasTypes || tickets.length > 1}
  <ul class="plain">
    {#each tickets as ticket, at (at)}
      {const name = $derived(nameOf(ticket))}
      <li>
        <strong><Exact text={name} /></strong>
        {#if tickets.length > 1}
          <button
            class="button quiet small"
            type="button"
            disabled={busy}
            aria-label="{t('remove')}: {name}"
            onclick={() => (removing = ticket)}
          >
            {t('remove')}
          </button>
        {/if}
        {#if ticket.ticket_types?.length}
          <select
            class="input"
            aria-label="{t('type')}, {name}"
            value={ticket.ticket_type}
            onchange={(event) => setType(at, event.currentTarget)}
          >
            {#each ticket.ticket_types as type (type.id)}
              <option value={type.id}>{inLanguage(type.name)} · {typePrice(hold, ticket, type)}</option>
            {/each}
          </select>
        {/if}
      </li>
    {/each}
  </ul>
{/if}
{#each includedReductions(hold.receipt) as { name, amount }, n (n)}
  <p class="small">{name} <Exact text={amount} /></p>
{/each}
{#if removing}
  <Ask
    title={t('offer.remove.ask', { seat: nameOf(removing) })}
    more={t('offer.remove.more')}
    does={t('remove')}
    not={t('decline.not')}
    onyes={remove}
    onno={() => (removing = undefined)}
  />
{/if}

<style>
  h3:focus {
    outline: none;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 15rem), 1fr));
    gap: var(--s2) var(--s5);
    margin-block-start: var(--s2);
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    align-content: flex-start;
    justify-content: space-between;
    gap: 0 var(--s3);
  }
</style>
