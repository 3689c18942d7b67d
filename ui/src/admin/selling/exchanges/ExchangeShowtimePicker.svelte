<!-- The performances that tickets can be exchanged for, each with its seats and its difference in price. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { dayShort, time } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { signedIn } from '$admin/kit/money/format';
  import { events } from '$admin/catalogue/showtimes/reading';
  import { Paged } from '$admin/kit/paged.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { momentOf } from '$admin/kit/time/wall';
  import { t } from 'texts:admin-exchange';

  type Proposal = Schemas['ExchangeProposal'];
  type Props = {
    order: string;
    tickets: Schemas['Ticket'][];
    zone: string;
    chosen: string | undefined;
    onchoose: (proposal?: Proposal) => void;
  };
  let { order, tickets, zone, chosen, onchoose }: Props = $props();
  const PAGE = 8;
  const work = new Work();
  let others: Schemas['Event'][] | undefined = $state.raw();
  let event = $state(untrack(() => tickets[0]?.event));
  let day = $state('');
  // A date field passes through the years 0002, 0020 and 0202 while somebody types.
  const from = $derived(/^2\d{3}-/.test(day) ? momentOf(`${day}T00:00`, zone) : undefined);
  const search = $derived({ event, from, limit: PAGE });
  const list = new Paged((page) => {
    const query = { ...page, ...search, tickets: tickets.map(({ id }) => id).join() };
    return given(client.GET('/api/v1/orders/{order}/exchanges/proposals', { params: { path: { order }, query } }));
  });
  $effect(() => {
    if (search) void untrack(() => list.load());
  });

  async function loadEvents(): Promise<void> {
    const all = (await events()).filter(({ id, state }) => state === 'published' || id === event);
    others = all.sort((a, b) => a.title.localeCompare(b.title));
  }
</script>

<h3 id="exchange-dates">{t('swap.performance')}</h3>
{#if others}
  <label class="field">
    <span>{t('swap.event')}</span>
    <select bind:value={event} onchange={() => onchoose()} {@attach (select) => select.focus()}>
      {#each others as { id, title } (id)}<option value={id}>{title}</option>{/each}
    </select>
  </label>
{:else}
  <button class="button" type="button" disabled={work.busy} onclick={() => work.do(loadEvents)}>
    {t('swap.event.other')}
  </button>
{/if}
{#if work.problem}<Refusal problem={work.problem} />{/if}
<label class="field">
  <span>{t('swap.from')}</span><input type="date" bind:value={day} onchange={() => onchoose()} />
</label>
{#if list.problem}<Refusal problem={list.problem} retry={() => list.load()} />{/if}
{#if list.items?.length}
  <p class="small dim">{t('swap.before_fee')}</p>
  <div class="dates" role="radiogroup" aria-labelledby="exchange-dates">
    {#each list.items as proposal (proposal.showtime)}
      {const { showtime, starts_at: start, availability, difference, current } = $derived(proposal)}
      <label class={['check', { chosen: showtime === chosen }]}>
        <input
          type="radio"
          name="performance"
          value={showtime}
          checked={showtime === chosen}
          onchange={() => onchoose(proposal)}
        />
        <span>
          <strong><Exact text="{dayShort(start, proposal.zone)}, {time(start, proposal.zone)}" /></strong><br />
          <span class="small">{current ? t('swap.current') : sayIf(`swap.${availability}`)}</span>
        </span>
        {#if difference}<span class="push num">
            <Exact text={signedIn(difference.currency)(difference.amount)} />
          </span>{/if}
      </label>
    {/each}
  </div>
{:else if list.items}<p class="dim">{t('swap.none')}</p>{/if}
{#if list.next}<button class="button" type="button" onclick={() => list.more()}>{t('swap.more')}</button>{/if}

<style>
  .dates {
    border: 1px solid var(--hair);
    border-radius: var(--r-control);
  }
  .check {
    display: flex;
    padding: var(--s2);
  }
  .check + .check {
    border-block-start: 1px solid var(--hair);
  }
  .chosen {
    background: var(--accent-soft);
  }
  .num {
    white-space: nowrap;
  }
</style>
