<!-- What an event lacks, each with the way there; and the next step: to publish it, or what was changed of it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { showtimesOf } from '$lib/api/every';
  import { dayShort, list } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import { costsMoney } from '$domain/showtimes/sale';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { draftsToSell } from '$admin/catalogue/showtimes/showtime-status';
  import Refusal from '$admin/kit/Refusal.svelte';
  import type { Editing } from './editing.svelte';
  import { missing } from './gaps';
  import Publishing from './EventPublishDialog.svelte';
  import Unpayable from './EventUnpayableWarning.svelte';
  import { countUntaxed } from './untaxed';
  import { type Key as EventKey, word } from 'texts:admin-event';

  /** `plans`: whether there is a venue that dates could be made for. */
  let { editing, plans, dates = $bindable([]) }: { editing: Editing; plans: boolean; dates?: Schemas['Showtime'][] } = $props();
  /** Dates that are named; more are counted. */
  const NAMED_MAX = 3;
  let gaps: Schemas['Gap'][] | undefined = $state.raw();
  let asks: 'off' | 'delete' | 'discard' | undefined = $state();
  let publishing: Schemas['ShowtimeEdit'][] | undefined = $state.raw();
  let done = $state('');
  const work = new Work();

  $effect(() => {
    const [event, version] = [editing.id, editing.version];
    if (event && version) untrack(() => look(event));
  });
  async function look(event: string): Promise<void> {
    const path = { event };
    const [check, shown] = await Promise.all([
      given(client.GET('/api/v1/events/{event}/check', { params: { path } })).catch(() => undefined),
      showtimesOf(event).catch(() => undefined),
    ]);
    [gaps, dates] = [check?.missing ?? gaps, shown ?? dates];
  }

  const drafts = $derived(editing.live ? [] : draftsToSell(dates, Date.now()));
  const lacking = $derived(missing((gaps ?? []).filter((gap) => gap.code !== 'on-sale' || !drafts.length), editing.fields, editing.id, plans));
  const untaxed = $derived(editing.live ? 0 : countUntaxed(dates, [], Date.now()));
  const blocked = $derived(lacking.filter((gap) => gap.blocks).length);
  const sold = $derived(dates.filter((date) => date.state === 'on_sale' && Date.parse(date.starts_at) > Date.now()));
  /** What comes before it is published, or after: without dates and prices nothing is sold. */
  const first = $derived(editing.live && editing.changes.length ? undefined : (lacking.find((gap) => gap.code === 'prices') ?? lacking.find((gap) => gap.code === 'showtimes')));
  /** Whether buyers see all that is here. */
  const seen = $derived(editing.live && !editing.changes.length);
  /** Why the next step cannot be taken yet. */
  const why = $derived.by(() => {
    if (!editing.id) return word('event.publish.title');
    if (editing.both.length) return word('event.publish.both');
    if (editing.lacks.some((lack) => lack.why === 'title')) return word('event.publish.untitled');
    if (editing.lacks.some((lack) => lack.field === 'exchanges')) return word('event.exchanges.wrong');
    if (editing.lacks.length) return word('event.publish.lacks');
    if (editing.live) return editing.changes.length ? '' : word('event.update.same');
    return blocked ? word('event.publish.blocked', { n: blocked }) : '';
  });
  const names = $derived(list(editing.changes.map((field) => word(`event.${field}` as EventKey))));
  const when = (of: string[]) => {
    const known = dates.filter((date) => of.includes(date.id));
    return known.length && known.length === of.length && known.length <= NAMED_MAX ? list(known.map((date) => dayShort(date.starts_at, date.zone ?? 'UTC'))) : word('event.gap.dates', { n: of.length });
  };

  async function publish(): Promise<void> {
    const wasLive = editing.live;
    if (await editing.save(true, 'published')) done = word(wasLive ? 'event.updated' : 'event.published');
    else await look(editing.id);
  }
  const step = () =>
    work.do(async () => {
      if (why || editing.busy) return;
      done = '';
      if (drafts.length) publishing = drafts;
      else await publish();
    });
  const sure = () =>
    work.do(async () => {
      done = '';
      if (asks === 'discard') editing.discard();
      if (asks === 'off') await editing.withdraw();
      if (asks === 'delete') {
        await editing.remove();
        go('/admin/programme');
      }
      asks = undefined;
    });
</script>

{#if editing.id && gaps}
  <section class="card" data-missing={lacking.length}>
    <header><h2>{word('event.missing')}</h2>{#if lacking.length}<span class="dim push">{lacking.length}</span>{/if}</header>
    <ul class="plain todo">
      {#each lacking as gap (gap.code)}
        <li><span class="sign" class:bad={gap.blocks} class:warn={!gap.blocks} role="img" aria-label={word(gap.blocks ? 'event.missing.blocks' : 'event.missing.advice')}>{gap.blocks ? '!' : '?'}</span>
          <span><a href={gap.href}>{sayIf(`event.gap.${gap.code}`) ?? gap.detail}</a>{#if gap.of.length}<br /><span class="small dim">{when(gap.of)}</span>{/if}</span></li>
      {:else}
        <li><span class="sign ok" aria-hidden="true">✓</span>{word('event.missing.none')}</li>
      {/each}
    </ul>
  </section>
{/if}
<section class="card">
  <header><h2>{word('event.publish')}</h2></header>
  <div class="in stack">
    {#if first}<a class="button main wide" href={first.href}>{word(first.code === 'prices' ? 'event.next.prices' : plans ? 'event.next.dates' : 'event.next.venue')}</a>{/if}
    {#if done}<p class="note good" role="status">{done}</p>{/if}
    <Unpayable dates={dates.filter(costsMoney)} />
    {#if untaxed}<p class="note warn">{word('event.publish.no_tax', { n: untaxed })}</p>{/if}
    {#if seen && !first}<a class="button main wide" href="/e/{editing.id}" target="_blank">{word('event.see')}</a>{/if}
    {#if editing.live && editing.changes.length}<p class="small">{word('event.update.more')} <strong>{names}</strong></p>{/if}
    <button class="button wide" class:main={!first && !seen} type="button" aria-disabled={!!why || editing.busy} aria-describedby="event-why" onclick={step}>{word(editing.live ? 'event.update' : editing.state === 'archived' ? 'event.publish.again' : 'event.publish.do')}</button>
    <p class="small dim" id="event-why">{why || (editing.live ? '' : `${word(`event.publish.${editing.fields.visibility}`)} ${sold.length + drafts.length ? word('event.publish.dates', { n: sold.length + drafts.length }) : word('event.publish.none')}`)}</p>
    {#if work.problem}<Refusal problem={work.problem} />{/if}
    {#if editing.live && editing.changes.length}<button class="button wide" type="button" onclick={() => (asks = 'discard')}>{word('event.discard')}</button>{/if}
    {#if editing.live}<button class="button stop wide" type="button" onclick={() => (asks = 'off')}>{word('event.off')}</button>{/if}
    {#if editing.id && dates.length}<p class="small dim">{word('event.delete.dates')}</p>
    {:else if editing.id && gaps}<button class="button stop wide" type="button" onclick={() => (asks = 'delete')}>{word('event.delete')}</button>{/if}
  </div>
</section>
{#if publishing}<Publishing events={[{ id: editing.id, title: editing.fields.title, visibility: editing.fields.visibility }]} {dates} edits={publishing} {publish} ondone={() => (publishing = undefined)} onclose={() => (publishing = undefined)} />{/if}
{#if asks}
  {@const title = editing.fields.title}
  {@const n = asks === 'discard' ? editing.changes.length : sold.length}
  <Confirm title={word(`event.${asks}.sure`, { title, n })} does={word(`event.${asks}`)} busy={work.busy} onyes={sure} onno={() => (asks = undefined)}>
    <p>{asks === 'off' && !n ? word('event.off.none') : word(`event.${asks}.more`, { n })}{#if asks === 'discard'}{' '}<strong>{names}</strong>{/if}</p>
  </Confirm>
{/if}

<style>
  .wide { inline-size: 100%; }
  .todo a { font-weight: 650; }
  .in > :global(.note) { margin: 0; }
  #event-why:empty { display: none; }
</style>
