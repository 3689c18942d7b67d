<!-- The first steps of a new house: its seats, its first event, and how tickets are paid. What is done has a tick, and what comes next a
     button. Beside them an example to look around in. What is part of that counts for nothing. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { Work } from '../../parts/work.svelte';
  import { example, fill, isExample } from '../example/example.svelte';
  import { word as tell } from 'texts:admin-example';
  import { method } from '../payments/method';
  import Refusal from '../Refusal.svelte';
  import { organization, role } from '../session.svelte';
  import { isPaymentSkipped, skipPayment } from './skipped.svelte';
  import { word } from 'texts:admin-programme';

  /** `onfilled`: once there is an example. */
  let { onfilled, isSelling = false }: { onfilled: () => void; isSelling?: boolean } = $props();
  /** Of so many venues it is asked whether one has a plan. */
  const VENUES = 20;
  /** What a cluster takes besides cash: nothing, the play money of a mock payment company, or money. */
  const takes = $derived(method.takesTransfers ? 'online' : !method.name ? 'desk' : method.name === 'mock' || method.test ? 'mock' : 'online');
  const CONFIG = '[payments]\nprovider_url = "https://…"\nmethod = "…"\nprovider_key_file = "/etc/usher/provider.key"\nwebhook_secret_file = "/etc/usher/webhook.secret"';

  let ready = $state(false);
  let event: Schemas['Event'] | undefined = $state.raw();
  let hasPlan = $state(false);
  let hasStripe = $state(false);
  let hasDates = $state(false);
  /** A venue that has no plan yet: it is not to be added a second time. */
  let venue = $state('');
  const work = new Work();

  const steps = $derived([
    { name: 'house', done: hasPlan || isSelling, href: venue ? `/admin/venues#${venue}` : '/admin/venues/new', does: venue ? 'programme.first.plan.next' : 'programme.first.plan.do' },
    { name: 'event', done: hasDates || isSelling, href: event ? `/admin/dates/${event.id}` : '/admin/event/new', does: event ? 'programme.first.event.dates' : 'programme.first.event.do' },
    { name: 'payment', done: takes === 'online' || isPaymentSkipped(), href: '', does: 'programme.first.pay.without' },
  ] as const);
  const next = $derived(steps.findIndex((step) => !step.done));

  async function lookForPlans(query: { organization?: string }): Promise<void> {
    const { items } = await given(client.GET('/api/v1/venues', { params: { query: { ...query, limit: VENUES } } }));
    const own = items.filter(({ id }) => !isExample(id));
    venue = own[0]?.id ?? '';
    const plans = await Promise.all(own.map(({ id: venue }) => given(client.GET('/api/v1/venues/{venue}/plans', { params: { path: { venue }, query: { limit: 1 } } }))));
    hasPlan = plans.some((plan) => plan.items.length);
  }
  async function lookForEvents(query: { organization?: string }): Promise<void> {
    const { items } = await given(client.GET('/api/v1/events', { params: { query: { ...query, limit: VENUES } } }));
    event = items.find(({ id }) => !isExample(id));
    if (event) hasDates = !!(await given(client.GET('/api/v1/events/{event}/showtimes', { params: { path: { event: event.id }, query: { limit: 1 } } }))).items.length;
  }
  async function lookForStripe(): Promise<void> {
    hasStripe = role() === 'owner' && (await given(client.GET('/api/v1/stripe'))).available;
  }
  onMount(async () => {
    const of = organization();
    const query = of ? { organization: of } : {};
    // Where it cannot be asked, one begins with the first step.
    await Promise.allSettled([lookForPlans(query), lookForEvents(query), lookForStripe()]);
    ready = true;
  });
  const look = () => work.do(async () => {
    await fill();
    onfilled();
  });
</script>

<div class="empty" data-first={ready ? next : undefined}>
  <h2>{word('programme.first')}</h2>
  {#if ready}
    <ol class="plain todo">
      {#each steps as { name, done, href, does }, i (name)}
        <li data-step={name}><span class="sign" class:ok={done} aria-hidden="true">{done ? '✓' : i + 1}</span>
          <span class="what"><b>{word(`programme.first.${name}`)}</b>{#if done}<span class="vh">, {word('programme.row.done')}</span>{/if}<br />
            <span class="dim small">{word(name === 'payment' ? `programme.first.pay.${takes}` : `programme.first.${name}.more`)}</span>
            {#if name === 'payment' && takes !== 'online'}{#if role() === 'owner'}<br /><a class="small" href="/admin/bank/settings">{word('programme.first.pay.transfer')}</a>{#if hasStripe}&nbsp;· <a class="small" href="/admin/payments">{word('programme.first.pay.stripe')}</a>{/if}{/if}<details class="small"><summary>{word('programme.first.pay.how')}</summary><p>{word('programme.first.pay.config')}</p><pre translate="no">{CONFIG}</pre></details>{/if}</span>
          {#if !done && name === 'payment'}<button class="button" class:main={i === next} type="button" onclick={skipPayment}>{word(does)}</button>
          {:else if i === next}<a class="button main" {href}>{word(does)}</a>{/if}</li>
      {/each}
    </ol>
    <p><a href="/admin/move-in">{word('programme.first.moving')}</a></p>
    {#if !isSelling && event && hasPlan && hasDates}<p><a class="button" class:main={next < 0} href="/admin/dates/{event.id}">{word('programme.first.sale')}</a></p>{/if}
    {#if !isSelling && !example()}
      <div class="offer"><p><strong>{tell('example.offer')}</strong> {tell('example.offer.more')}</p><button class="button" type="button" disabled={work.busy} onclick={look}>{tell('example.fill')}</button></div>
      {#if work.problem}<Refusal problem={work.problem} />{/if}
    {/if}
  {/if}
</div>

<style>
  ol { inline-size: min(40rem, 100%); text-align: start; border: 1px solid var(--hair); border-radius: var(--r-panel); }
  .what { flex: 1; min-inline-size: 0; }
  .empty details p { max-inline-size: none; }
  summary { min-block-size: var(--item); align-content: center; cursor: pointer; color: var(--accent); }
  pre { margin: var(--s2) 0 0; padding: var(--s2) var(--s3); overflow: auto; background: var(--soft); border-radius: var(--r-control); font-size: var(--t-xs); }
  .offer { display: flex; flex-wrap: wrap; align-items: center; justify-content: center; gap: var(--s2) var(--s4); inline-size: min(40rem, 100%); }
  .offer p { flex: 1 1 18rem; text-align: start; }
  @media (max-width: 40em) { .empty { padding-inline: var(--s3); } li { flex-wrap: wrap; } .what { flex-basis: 70%; } }
</style>
