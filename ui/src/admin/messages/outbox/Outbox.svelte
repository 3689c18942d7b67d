<!-- E-mails, text messages and notifications that were written: whether each was sent, and what it says. The search is in the address. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Latest } from '$admin/kit/latest';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may, operates, organization } from '$admin/shared/session/session.svelte';
  import { addressOf, type Mail, queryOf, reached, STATES, type Wanted, wantedOf } from './mails';
  import Pauses from './SendingPausedNotice.svelte';
  import { type Key as OutboxKey, word } from 'texts:admin-outbox';

  let { id: _ }: { id: string } = $props();
  const PAUSE_MS = 250;

  const work = new Work();
  let items: Mail[] | undefined = $state.raw();
  let next: string | undefined = $state();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const latest = new Latest();

  let wanted: Wanted = $state(wantedOf(here.query));

  const load = (cursor?: string) => work.do(async () => {
    const signal = latest.start();
    const before = cursor ? (items ?? []) : [];
    // A page may have none of those that are wanted, and others behind it.
    do {
      const found = await given(client.GET('/api/v1/mails', { params: { query: queryOf(wantedOf(here.query), organization(), cursor) } }));
      if (signal.aborted) return;
      cursor = found.next_cursor ?? undefined;
      if (found.items.length || !cursor) [items, next] = [[...before, ...found.items], cursor];
    } while (cursor && items?.length === before.length);
  });
  $effect(() => {
    const query = here.query;
    untrack(() => {
      wanted = wantedOf(query);
      void load();
    });
  });
  function search(pause = 0): void {
    clearTimeout(timer);
    timer = setTimeout(() => go(addressOf(wanted), true), pause);
  }
  onDestroy(() => clearTimeout(timer));
  const again = (mail: Mail) => work.do(async () => {
    await given(client.POST('/api/v1/mails/{mail}/retry', { params: { path: { mail: mail.id } } }));
    items = items?.map((one) => (one === mail ? { ...mail, state: 'waiting', why: null, settled_at: null } : one));
  });
</script>

<Head title={word('outbox')} sub={word('outbox.sub')}><button class="button" type="button" disabled={work.busy} onclick={() => load()}>{word('outbox.renew')}</button></Head>
<Pauses />
{#if work.problem}<Refusal problem={work.problem} retry={() => load()} />{/if}
<section class="card">
  <div class="filters" role="search">
    <input class="input" type="search" autocomplete="off" aria-label={word('outbox.find')} placeholder={word('outbox.find')} bind:value={wanted.to} oninput={() => search(PAUSE_MS)} />
    <select class="input" aria-label={word('outbox.state')} bind:value={wanted.state} onchange={() => search()}><option value="">{word('outbox.state')}: {word('outbox.any')}</option>{#each STATES as one (one)}<option value={one}>{word(`outbox.is.${one}`)}</option>{/each}</select>
    {#if operates() && organization()}<select class="input" aria-label={word('outbox.of')} bind:value={wanted.of} onchange={() => search()}><option value="">{word('outbox.of.house')}</option><option value="cluster">{word('outbox.of.cluster')}</option></select>{/if}
    {#if work.busy}<span class="small dim" role="status">{word('outbox.loading')}</span>{/if}
  </div>
  <ul class="plain">
    {#each items ?? [] as mail (mail.id)}
      <li data-mail={mail.to}>
        <details>
          <summary>
            <span class="dim at">{dateTime(mail.at)}</span>
            <span class="strong to">{mail.way === 'push' ? word('outbox.push') : reached(mail)}</span>
            <span class="subject">{mail.subject || word('outbox.over')}</span>
            <span class="tag" class:ok={mail.state === 'sent'} class:bad={mail.state === 'failed'}>{word(`outbox.is.${mail.state}` as OutboxKey)}</span>
          </summary>
          <div class="stack">
            {#if mail.state === 'failed'}
              <p class="bad">{word('outbox.failed', { when: dateTime(mail.settled_at ?? mail.at), why: mail.why ?? '–' })}</p>
              {#if may('sell') || operates()}<button class="button" type="button" disabled={work.busy} onclick={() => again(mail)}>{word('outbox.again')}</button>{/if}
            {:else if mail.state === 'sent'}<p class="small dim">{word('outbox.sent', { when: dateTime(mail.settled_at ?? mail.at) })}{#if organization() && mail.way === 'email'}{' '}<a href="/admin/orders?buyer={encodeURIComponent(mail.to)}">{word('outbox.orders')}</a>{/if}</p>
            {:else if mail.why}<p class="bad">{word('outbox.waiting.why', { why: mail.why })}</p>
            {:else}<p class="small dim">{word('outbox.waiting')}</p>{/if}
            <div class="text" translate="no">{mail.text || word('outbox.over.more')}</div>
          </div>
        </details>
      </li>
    {:else}{#if items}<li class="none dim">{word(wanted.to || wanted.state ? 'outbox.none.found' : 'outbox.none')}</li>{/if}{/each}
  </ul>
  {#if next}<footer><button class="button" type="button" disabled={work.busy} onclick={() => load(next)}>{word('outbox.more')}</button></footer>{/if}
</section>

<style>
  .filters input { flex: 0 1 20rem; }
  li { border-block-end: 1px solid var(--hair); overflow-wrap: anywhere; }
  li:last-child { border: 0; }
  .none { padding: var(--s4); }
  summary { inline-size: auto; text-decoration: none; display: grid; grid-template-columns: 10rem minmax(0, 14rem) minmax(0, 1fr) auto; align-items: center; gap: var(--s1) var(--s4); min-block-size: var(--line-height); padding: 0.2rem var(--s4); cursor: pointer; }
  summary:hover { background: var(--hover); }
  summary:focus-visible { outline-offset: -2px; }
  details[open] summary { background: var(--accent-soft); }
  details > div { padding: var(--s4); max-inline-size: 48rem; }
  .text { white-space: pre-wrap; padding: var(--s4); border: 1px solid var(--hair); border-radius: var(--r-panel); line-height: 1.55; }
  @media (max-width: 56em) { summary { grid-template-columns: minmax(0, 1fr) auto; padding-block: var(--s2); } .at { order: 1; } .tag { order: 2; } .to { order: 3; grid-column: 1 / -1; } .subject { order: 4; grid-column: 1 / -1; } }
</style>
