<!-- What a webhook was sent, the newest first: each attempt, the body, and sending it again. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { date } from '$lib/i18n/format';
  import { Work } from '$lib/components/work.svelte';
  import { houseZone } from '$admin/kit/time/days';
  import { Paged } from '$admin/kit/paged.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { type Key as WebhookKey, word } from 'texts:admin-webhooks';

  type Delivery = Schemas['WebhookDelivery'];
  let { webhook }: { webhook: Schemas['Webhook'] } = $props();
  const STATES = ['waiting', 'delivered', 'failed'] as const;
  const path = $derived({ webhook: webhook.id });

  const work = new Work();
  let wanted = $state('');
  /** Older pages are shown, which a refresh would take away. */
  let paged = false;
  let bodies: Record<string, string> = $state({});
  const log = new Paged<Delivery>((query) => given(client.GET('/api/v1/webhooks/{webhook}/deliveries', { params: { path, query: { ...query, ...(wanted ? { state: wanted } : {}) } } })));
  function load(): Promise<void> {
    paged = false;
    return log.load();
  }
  function more(): Promise<void> {
    paged = true;
    return log.more();
  }
  repeat(2_000, async () => (paged ? undefined : load()));

  const when = (at: string) => date(at, houseZone, { dateStyle: 'medium', timeStyle: 'medium' });
  const outcome = (attempt?: Schemas['DeliveryAttempt']) => (attempt?.status ? `HTTP ${attempt.status}` : (attempt?.error ?? ''));
  const show = (change: string) => work.do(async () => {
    bodies[change] ??= JSON.stringify(await given(client.GET('/api/v1/webhooks/{webhook}/deliveries/{change}', { params: { path: { ...path, change } } })), undefined, 2);
  });
  const send = (request: () => Promise<unknown>) => work.do(async () => {
    await request();
    await load();
  });
  const resend = (change?: string) => send(() => given(client.POST('/api/v1/webhooks/{webhook}/resend', { params: { path }, body: { change } })));
  const test = () => send(() => given(client.POST('/api/v1/webhooks/{webhook}/test', { params: { path } })));
  const idle = $derived(webhook.enabled && !work.busy);
  const problem = $derived(work.problem ?? log.problem);
</script>

<section class="card" aria-labelledby="deliveries">
  <header>
    <h2 id="deliveries">{word('hooks.deliveries')}</h2>
    <select class="input push" aria-label={word('hooks.state')} bind:value={wanted} onchange={load}><option value="">{word('hooks.any')}</option>{#each STATES as one (one)}<option value={one}>{word(`hooks.is.${one}`)}</option>{/each}</select>
    {#if webhook.failed}<button class="button" type="button" disabled={!idle} onclick={() => resend()}>{word('hooks.resend.failed')}</button>{/if}
    <button class="button" type="button" disabled={!idle} onclick={test}>{word('hooks.test')}</button>
  </header>
  {#if problem}<Refusal {problem} />{/if}
  <ul class="plain">
    {#each log.items ?? [] as delivery (delivery.id)}
      <li data-delivery={delivery.type}>
        <details ontoggle={(event) => event.currentTarget.open && show(delivery.id)}>
          <summary>
            <span class="strong" translate="no">{delivery.type}</span>
            <span class="tag" class:ok={delivery.state === 'delivered'} class:warn={delivery.state === 'waiting'} class:bad={delivery.state === 'failed'}>{word(`hooks.is.${delivery.state}` as WebhookKey)}</span>
            <span class="dim">{when(delivery.timestamp)}</span>
            <span class="dim">{outcome(delivery.attempts.at(-1))}</span>
          </summary>
          <div class="stack">
            <ul class="plain small">
              {#each delivery.attempts as attempt, nth (nth)}<li>{when(attempt.at)} · {outcome(attempt)} · {attempt.duration_ms} ms</li>
              {:else}<li>{word('hooks.untried')}</li>{/each}
            </ul>
            <p class="row">
              <button class="button" type="button" disabled={!idle} onclick={() => resend(delivery.id)}>{word(delivery.state === 'waiting' ? 'hooks.resend.now' : 'hooks.resend')}</button>
              {#if delivery.subject.startsWith('ord_')}<a class="button quiet" href="/admin/order/{delivery.subject}">{word('hooks.order')}</a>{/if}
            </p>
            <textarea class="input" readonly rows="12" aria-label={word('hooks.body')} value={bodies[delivery.id] ?? ''}></textarea>
          </div>
        </details>
      </li>
    {:else}{#if log.items}<li class="none dim">{word(wanted ? 'hooks.nothing.found' : 'hooks.nothing')}</li>{/if}{/each}
  </ul>
  {#if log.next}<footer><button class="button" type="button" onclick={more}>{word('hooks.more')}</button></footer>{/if}
</section>

<style>
  select.input { inline-size: auto; }
  li { overflow-wrap: anywhere; }
  [data-delivery] + li { border-block-start: 1px solid var(--hair); }
  .none, details > div { padding: var(--s4); }
  summary { inline-size: auto; text-decoration: none; display: grid; grid-template-columns: minmax(0, 1fr) auto; align-items: center; gap: 0 var(--s4); min-block-size: var(--line-height); padding: var(--s2) var(--s4); cursor: pointer; }
  summary > :nth-child(even) { justify-self: end; max-inline-size: 45vw; }
  summary:hover { background: var(--hover); }
  summary:focus-visible { outline-offset: -2px; }
  details[open] summary { background: var(--accent-soft); }
  textarea.input { font: var(--t-xs) / 1.5 ui-monospace, monospace; }
</style>
