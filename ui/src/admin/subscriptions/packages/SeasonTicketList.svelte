<!-- The season tickets of an order or a customer: printing and replacing cards, ending one, and taking back a ticket that was passed on. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { OVER_MS } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { saveCard } from './cards';
  import { priceName, readSeasonTickets, type SeasonTicket, startOf } from '$admin/shared/subscriptions/subscription';
  import SeasonTicketStateBadge from './SeasonTicketStateBadge.svelte';
  import { t } from 'texts:admin-subscriptions';

  type Evening = SeasonTicket['evenings'][number];
  type Question = { ticket: SeasonTicket } & (
    { kind: 'card' | 'ended' | 'active' } | { kind: 'back'; evening: Evening }
  );
  /** They are read again whenever `of` is a new object. `onchange` has to bring that about. */
  type Props = { of: { order: string } | { customer: string }; onchange: () => Promise<void> };
  let { of, onchange }: Props = $props();
  const SHOWN = 6;
  const work = new Work();
  const all = new Query(
    () => of,
    (owner) => readSeasonTickets(owner),
  );
  const tickets = $derived(all.value ?? []);
  let asks: Question | undefined = $state.raw();
  let done = $state('');
  let showsAll = $state(false);

  const print = (ticket: SeasonTicket) => work.do(() => saveCard(ticket));
  function send(question: Question, headers: Record<string, string>): Promise<unknown> {
    if (question.kind === 'back') {
      const params = { path: { ticket: question.evening.ticket } };
      return given(client.DELETE('/api/v1/tickets/{ticket}/transfer', { params, headers }));
    }
    const request = { params: { path: { season_ticket: question.ticket.id } }, headers };
    if (question.kind === 'card') return given(client.POST('/api/v1/season-tickets/{season_ticket}/card', request));
    return given(
      client.PATCH('/api/v1/season-tickets/{season_ticket}', { ...request, body: { state: question.kind } }),
    );
  }
  async function confirm(question: Question, headers: Record<string, string>): Promise<void> {
    [done, work.problem] = ['', undefined];
    await send(question, headers);
    [asks, done] = [undefined, t(`subs.done.${question.kind}`)];
    if (question.kind === 'card') await print(question.ticket);
    await onchange();
  }
</script>

{#if all.problem}<Refusal problem={all.problem} retry={all.reload} />{/if}
{#if tickets.length}
  <section class="card" data-season-tickets>
    <header>
      <h2>{t(tickets.every(({ pass }) => pass) ? 'subs.pass.tickets.n' : 'subs.tickets.n', { n: tickets.length })}</h2>
      <span role="status">{done}</span>
    </header>
    {#if work.problem}<div class="in"><Refusal problem={work.problem} /></div>{/if}
    <ul class="plain todo">
      {#each showsAll ? tickets : tickets.slice(0, SHOWN) as ticket (ticket.id)}
        {const { id, evenings, exchanges } = $derived(ticket)}
        <li data-season-ticket={id}>
          <div class="what" id="season-{id}">
            <a href="/admin/subscription/{ticket.package}"><strong>{ticket.package_name}</strong></a>
            <SeasonTicketStateBadge state={ticket.state} /><br />
            <strong><Exact text={ticket.pass ? `${ticket.name} · ${ticket.label}` : ticket.label} /></strong>
            <span class="dim">· {priceName(ticket)}</span>
            <div class="small dim">
              {t('subs.to_come', {
                n: evenings.filter(({ status }) => status === 'upcoming').length,
                all: evenings.length,
              })}
              {#if exchanges}· {t('subs.exchanges.used', { used: exchanges.used, max: exchanges.max })}{/if}
              {#if 'customer' in of}· <a href="/admin/order/{ticket.order}">
                  <Exact text={ticket.booking_reference} />
                </a>{/if}
            </div>
          </div>
          {#if may('sell') && ticket.state !== 'pending'}
            {const next = $derived(ticket.state === 'ended' ? 'active' : 'ended')}
            <div class="row">
              <button class="button" type="button" aria-describedby="season-{id}" onclick={() => print(ticket)}>
                {t('subs.print')}
              </button>
              <button
                class="button"
                type="button"
                aria-describedby="season-{id}"
                onclick={() => (asks = { ticket, kind: 'card' })}
              >
                {t('subs.ask.card')}
              </button>
              <!-- Ending only gives up the right to renew, which a pass does not have. -->
              {#if !ticket.pass}<button
                  class="button"
                  type="button"
                  aria-describedby="season-{id}"
                  onclick={() => (asks = { ticket, kind: next })}
                >
                  {t(`subs.ask.${next}`)}
                </button>{/if}
            </div>
          {/if}
          {#each evenings.filter(({ status, starts_at }) => status === 'passed_on' && Date.parse(starts_at) > Date.now() - OVER_MS) as evening (evening.ticket)}
            <div class="row passed">
              <span class="what" id="passed-{evening.ticket}">
                {evening.title}, <Exact text={startOf(evening)} />: {t('subs.passed_on', {
                  name: evening.holder?.name ?? '',
                })}
              </span>
              {#if may('sell')}<button
                  class="button"
                  type="button"
                  aria-describedby="passed-{evening.ticket}"
                  onclick={() => (asks = { ticket, kind: 'back', evening })}
                >
                  {t('subs.ask.back')}
                </button>{/if}
            </div>
          {/each}
        </li>
      {/each}
    </ul>
    {#if tickets.length > SHOWN && !showsAll}<footer>
        <button class="button" type="button" onclick={() => (showsAll = true)}>{t('more')}</button>
      </footer>{/if}
  </section>
{/if}
{#if asks}
  {const question = $derived(asks)}
  {const { kind, ticket } = $derived(question)}
  <ActionDialog
    title={t(`subs.sure.${kind}`)}
    does={t(`subs.do.${kind}`)}
    grave={kind === 'ended'}
    run={(headers) => confirm(question, headers)}
    onrefused={onchange}
    onno={() => (asks = undefined)}
  >
    <p>
      <strong>{ticket.name}, <Exact text={ticket.label} /></strong><br />
      {#if question.kind === 'back'}{question.evening.title}, <Exact
          text={startOf(question.evening)}
        />{:else}{ticket.package_name}{/if}
    </p>
    <p>
      {t(`subs.sure.${kind}.more`, { name: question.kind === 'back' ? (question.evening.holder?.name ?? '') : '' })}
    </p>
  </ActionDialog>
{/if}

<style>
  li {
    flex-wrap: wrap;
  }
  .what {
    flex: 1 1 14rem;
    min-inline-size: 0;
    overflow-wrap: anywhere;
  }
  .passed {
    flex-basis: 100%;
    padding: var(--s1) var(--s3);
    border-radius: var(--r-control);
    background: var(--soft);
  }
</style>
