<!-- Cancelling a continuing subscription. German law prescribes the two steps and the words on their buttons. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { client, given, type Schemas } from '../api/client';
  import { now } from '../api/now.svelte';
  import { type Problem, problemOf } from '../api/problem';
  import { money } from '../i18n/format';
  import { receivedAt } from '../legal/dates';
  import type { OpenOrder } from '../pages/order/open-order.svelte';
  import Exact from '../parts/Exact.svelte';
  import Filled from '../parts/Filled.svelte';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import { Work } from '../parts/work.svelte';
  import { renewalLink } from '../router.svelte';
  import { labelsLine } from './describe';
  import { hasEnded, nextEvening, type SeasonTicket } from './nights';
  import { tell } from 'texts:subscriptions';

  type At = Schemas['CancellationTime'];
  type Figures = Schemas['SubscriptionCancellation'];
  let { open, tickets }: { open: OpenOrder; tickets: SeasonTicket[] } = $props();
  const id = $props.id();
  const work = new Work();
  const ticket = $derived(tickets.find(({ continuing, state }) => continuing && state === 'active'));
  /** The next season, if that has been ordered already. Cancelling this one leaves it as it is. */
  const renewed = $derived(
    tickets.find(({ renewal }) => renewal?.state === 'kept' || renewal?.state === 'ordered')?.renewal,
  );
  /** What cancelling today would come to, or at the end of the season if today is `refused`. */
  let preview: Figures | undefined = $state.raw();
  let refused: Problem | undefined = $state.raw();
  let done: { figures: Figures | undefined; at: At; received: string } | undefined = $state.raw();
  let at: At = $state('season_end');
  let focused: HTMLElement | undefined = $state();

  function request(season_ticket: string, body: { at: At; preview?: boolean }): Promise<Figures | undefined> {
    const params = { path: { season_ticket } };
    return given(
      client.POST('/api/v1/season-tickets/{season_ticket}/cancellation', { params, headers: open.headers, body }),
    );
  }
  /** Each step replaces the button that led to it. */
  async function step(what: () => Promise<unknown>): Promise<void> {
    if (work.busy) return;
    await work.do(what);
    await tick();
    if (!work.problem) focused?.focus();
  }
  async function ask(of: string): Promise<void> {
    refused = undefined;
    preview = await request(of, { at: 'now', preview: true }).catch((error: unknown) => {
      [refused, at] = [problemOf(error), 'season_end'];
      return request(of, { at, preview: true });
    });
  }
  function whyNotToday({ reason }: Problem): string | undefined {
    if (reason === 'presale-tickets-kept') return tell('season.cancel.refused.presale');
    return reason?.startsWith('companion-') ? tell('season.cancel.refused.companion') : undefined;
  }
  function cancel(event: SubmitEvent, of: string): void {
    event.preventDefault();
    const [chosen, expected] = [at, at === 'now' ? preview : undefined];
    void step(async () => {
      // A request that had to be repeated is answered without figures.
      const figures = (await request(of, { at: chosen })) ?? expected;
      [done, preview] = [{ figures, at: chosen, received: new Date(now()).toISOString() }, undefined];
      await open.load();
    });
  }
</script>

{#snippet figures({ refund, owed_back, ended_saving }: Figures)}
  {#if owed_back.amount}<Filled text={tell('season.cancel.back')} sum={money(owed_back)} />{/if}
  {#if refund.amount > owed_back.amount}
    <Filled text={tell('season.cancel.unpaid')} sum={money({ ...refund, amount: refund.amount - owed_back.amount })} />
  {/if}
  {#if ended_saving}<Filled text={tell('season.cancel.saving')} sum={money(ended_saving)} />{/if}
{/snippet}

{#snippet nextSeason({ package_name: name, code }: Schemas['NextSeatRight'])}
  <strong>{tell('season.cancel.renewed', { name })}</strong>
  <a href={renewalLink(code)}>{tell('season.renew.go')}</a>
{/snippet}

{#if done}
  <p class="note good" tabindex="-1" bind:this={focused} data-cancelled>
    <strong>{tell(`season.cancel.done.${done.at}`)}</strong>
    {#if done.figures}{@render figures(done.figures)}{/if}
    <Filled text={tell('season.cancel.done.at')} when={receivedAt(done.received)} />
    {tell('season.cancel.done.more')}
    {#if renewed}{@render nextSeason(renewed)}{/if}
  </p>
{:else if hasEnded(tickets)}
  <p class="note" data-ended>
    <strong>{tell('season.ended')}</strong>
    {#if tickets.some((one) => nextEvening(one, now()))}{tell('season.ended.valid')}{/if}
    {#if renewed}{@render nextSeason(renewed)}{/if}
  </p>
{:else if ticket && preview}
  <form class="panel stack no-print" aria-labelledby={id} onsubmit={(event) => cancel(event, ticket.id)}>
    <h2 {id} tabindex="-1" bind:this={focused}>{tell('season.cancel.ask')}</h2>
    <p class="small">
      <strong>{ticket.package_name}</strong><br />{ticket.name} · <Exact text={ticket.booking_reference} /><br />
      <Exact text={labelsLine(preview.seats)} />
    </p>
    <fieldset class="stack">
      <legend><strong>{tell('season.cancel.when')}</strong></legend>
      <label class="check">
        <input type="radio" bind:group={at} name={id} value="season_end" />
        <span>
          <strong>{tell('season.cancel.season_end')}</strong> <small>{tell('season.cancel.season_end.more')}</small>
        </span>
      </label>
      {#if refused ?? preview.evenings}
        <label class="check">
          <input type="radio" bind:group={at} name={id} value="now" disabled={!!refused} />
          <span>
            <strong>{tell('season.cancel.now')}</strong>
            <small>
              {#if refused}{whyNotToday(refused) ?? tell('season.cancel.refused')}
              {:else}{tell('season.cancel.now.more', { n: preview.evenings })} {@render figures(preview)}{/if}
            </small>
          </span>
        </label>
      {/if}
    </fieldset>
    <p class="small">
      {tell('season.cancel.final')}
      {#if renewed}{@render nextSeason(renewed)}{:else}{tell('season.cancel.more')}{/if}
    </p>
    <div class="row">
      <button class="button main" disabled={work.busy}>{tell('season.cancel.do')}</button>
      <button class="button" type="button" onclick={() => step(async () => (preview = undefined))}>
        {tell('season.cancel.not')}
      </button>
    </div>
  </form>
{:else if ticket && !open.keptAt}
  <div class="row no-print">
    {#if !ticket.renewal || ticket.renewal.state === 'open'}<p class="small dim">{tell('season.continues')}</p>{/if}
    <button class="button small" type="button" bind:this={focused} onclick={() => step(() => ask(ticket.id))}>
      {tell('season.cancel')}
    </button>
  </div>
{/if}
{#if work.problem}
  {@const why = whyNotToday(work.problem)}
  {#if why}<p class="note bad" role="alert">{why}</p>{:else}<ProblemBox problem={work.problem} />{/if}
{/if}

<style>
  form {
    margin-block: var(--s4);
  }
  form p {
    margin-block-end: 0;
  }
  [tabindex] {
    outline: none;
  }
  .row p {
    flex: 1 1 14rem;
    margin: 0;
  }
  small {
    display: block;
    font-size: var(--t-s);
    line-height: 1.4;
  }
</style>
