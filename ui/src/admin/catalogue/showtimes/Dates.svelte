<!-- All dates of an event: new ones, and changing those that there are, several at once. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { date, money, time } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import Actions from '$admin/catalogue/showtime-changes/ShowtimeChangeButtons.svelte';
  import Change from '$admin/catalogue/showtime-changes/ShowtimeChangeDialog.svelte';
  import Done from '$admin/catalogue/showtime-changes/ChangeDoneNotice.svelte';
  import { type Form, newForm } from '$admin/catalogue/showtime-changes/change-form';
  import { followPending, pending } from '$admin/catalogue/showtime-changes/pending.svelte';
  import PendingTag from '$admin/catalogue/showtime-changes/PendingChangeBadge.svelte';
  import type { Edit, Row } from '$admin/catalogue/showtime-changes/preview-rows';
  import { today } from '$admin/kit/time/days';
  import Published from '$admin/catalogue/events/EventPublishedNotice.svelte';
  import Publishing from '$admin/catalogue/events/EventPublishDialog.svelte';
  import Unpayable from '$admin/catalogue/events/EventUnpayableWarning.svelte';
  import Tabs from '$admin/catalogue/events/Tabs.svelte';
  import { isExample } from '$admin/shared/example/example.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { keyOf } from '$admin/catalogue/prices/sheet';
  import { houseCurrency } from '$admin/shared/books/currencies';
  import { costsMoney } from '$domain/showtimes/sale';
  import { method } from '$admin/shared/payments/method';
  import Refusal from '$admin/kit/Refusal.svelte';
  import Add from './Add.svelte';
  import Delete from './Delete.svelte';
  import { clashesWith, type Slot, slotOf, takesPlace } from './clashes';
  import { commonest } from './commonest';
  import { entriesOf, type Entry, entryKey, idsOf, ticks, timesOf, toggled } from './slot-days';
  import { eventOf, type Listed, listed, venues as readVenues } from './reading';
  import type { Showtime } from './series';
  import { draftsToSell, statusOf } from './showtime-status';
  import Steps from './Steps.svelte';
  import { word } from 'texts:admin-dates';

  let { id }: { id: string } = $props();
  /** What is in nobody's way. */
  const GONE = ['cancelled', 'postponed'];
  let event: Schemas['Event'] | undefined = $state.raw();
  let dates: Listed[] = $state.raw([]);
  let venues: Schemas['Venue'][] | undefined = $state.raw();
  /** What else is on in the house. */
  let elsewhere: Slot[] = $state.raw([]);
  let currency = $state('EUR');
  let problem: Problem | undefined = $state.raw();
  let chosen: ReadonlySet<string> = $state.raw(new Set());
  let form: Form | undefined = $state();
  let publishing: Edit[] | undefined = $state.raw();
  let published = $state(false);
  let deleting = $state(false);
  let changed: Row[] = $state.raw([]);
  let added = $state(0);
  let adding = $state(false);

  const past = $derived(new URLSearchParams(here.query).has('past'));
  const isOver = (of: Showtime) => Date.parse(of.ends_at ?? of.starts_at) < Date.now();
  const shown = $derived(dates.filter((of) => isOver(of) === past));
  const hasSeveralVenues = $derived(new Set(shown.map((of) => of.venue)).size > 1);
  const picked = $derived(shown.filter((of) => chosen.has(of.id)));
  const sold = $derived(picked.reduce((sum, of) => sum + of.places.sold, 0));
  const slots = $derived([...elsewhere, ...dates.filter(takesPlace).map(slotOf)]);
  const clash = $derived(clashesWith(slots));
  /** The days whose time slots are listed one by one. */
  let expanded: ReadonlySet<string> = $state.raw(new Set());
  const entries = $derived(entriesOf(shown, Date.now()));
  const linked = new URLSearchParams(here.query).get('slot');
  const isLinked = (entry: Entry) => !!entry.slots?.some((slot) => slot.id === linked);
  const isExpanded = (entry: Entry) => expanded.has(entryKey(entry)) !== isLinked(entry);
  const rows = $derived(entries.flatMap((entry): Entry[] => (entry.slots && isExpanded(entry) ? [entry, ...entry.slots] : [entry])));
  const reveal = (row: HTMLElement, isWanted: boolean) => void (isWanted && row.scrollIntoView({ block: 'center' }));
  /** What most dates cost: the others are marked. */
  const usual = $derived(commonest(shown.map(keyOf)));
  const isPriced = (of: Showtime) => of.price_tiers.some((tier) => tier.categories.length);
  /** What the dates to come still need before somebody can buy. */
  const next = $derived.by(() => {
    const coming = dates.filter((of) => !isOver(of) && !GONE.includes(of.state ?? ''));
    if (!event || !coming.length || adding) return undefined;
    if (event.state !== 'published' && coming.some(isPriced)) return 'publish';
    return coming.every(isPriced) ? undefined : 'prices';
  });
  const cheapest = (of: Showtime) => of.prices.filter((price) => of.price_tiers.some((tier) => tier.id === price.tier && tier.categories.length)).flatMap((price) => price.from ?? []).sort((a, b) => a.amount - b.amount)[0];
  /** What could be on sale, and is not. */
  const drafts = $derived(past ? [] : shown.filter((of) => of.state === 'draft' && isPriced(of)));
  const year = today().slice(0, 4);
  const named = (of: Showtime) => date(of.starts_at, of.zone ?? 'UTC', { weekday: 'short', day: 'numeric', month: 'short', ...(of.starts_at.startsWith(year) ? {} : { year: 'numeric' }) });

  async function load(): Promise<void> {
    try {
      [event, dates, venues] = await Promise.all([eventOf(id), listed({ event: id }), readVenues()]);
      problem = undefined;
    } catch (error) {
      problem = problemOf(error);
      return;
    }
    const all = (await listed({ from: new Date().toISOString() }).catch(() => [])).filter((of) => of.event !== id);
    currency = await houseCurrency().catch(() => currency);
    elsewhere = all.filter(takesPlace).map(slotOf);
  }
  onMount(async () => {
    await load();
    const wanted = new URLSearchParams(here.query).get('postponed');
    const of = dates.find((one) => one.id === wanted && one.state === 'postponed');
    if (!of) return;
    go(isOver(of) ? `${here.path}?past` : here.path, true);
    [chosen, form] = [new Set([of.id]), newForm('postponed', [of])];
  });
  followPending(load);

  async function applied(rows: Row[]): Promise<void> {
    await load();
    [changed, published, added] = [rows, !!publishing && event?.state === 'published', 0];
    [form, publishing, chosen] = [undefined, undefined, new Set()];
  }
  /** New dates without prices cannot be sold: those come next. */
  async function made(n: number, priced: boolean): Promise<void> {
    if (!priced) return go(`/admin/prices/${id}`);
    await load();
    [added, changed, published] = [n, [], false];
  }
</script>

<Head title={event?.title ?? word('dates')} window={event ? `${word('dates')}: ${event.title}` : undefined} back={{ href: '/admin/programme', name: word('dates.programme') }} sub={event ? word('dates.coming', { n: dates.filter((of) => !isOver(of)).length }) : undefined}>
  {#if event && isPriced(dates[0] ?? ({ price_tiers: [] } as unknown as Showtime))}<a class="button quiet" href="/e/{id}" target="_blank">{word('dates.buyer.view')}</a>{/if}
  {#if next === 'publish'}<button class="button main" type="button" onclick={() => (publishing = draftsToSell(dates, Date.now()))}>{word('dates.publish')}</button>
  {:else if drafts.length && event?.state === 'published'}<button class="button main" type="button" onclick={() => ([chosen, form] = [new Set(drafts.map((of) => of.id)), newForm('on_sale', drafts)])}>{word('dates.sell', { n: drafts.length })}</button>
  {:else if next}<a class="button main" href="/admin/prices/{id}">{word('dates.prices.set')}</a>{/if}
</Head>
<Tabs event={id} at="dates" />
{#if problem}<Refusal {problem} retry={load} />{/if}
{#if event && venues}
  <Steps event={id} {dates} at="dates" />
  <div class="stack">
    {#if venues.length}
      <Add {event} {dates} {venues} others={slots} {currency} bind:opened={adding} onmade={made} />
    {:else}
      <div class="card empty"><h2>{word('dates.venues.none')}</h2><p>{word('dates.venues.why')}</p><a class="button main" href="/admin/venues">{word('dates.venues.add')}</a></div>
    {/if}
    {#if added}<div class="note good" role="status"><p>{word('dates.added', { n: added })}{#if !dates.every(isPriced)}{' '}<a href="/admin/prices/{id}">{word('dates.prices.set')}</a>{/if}</p></div>{/if}
    {#if published}<Published event={id} {dates} />{:else}<Done rows={changed} />{/if}
    {#if !method.isMissing && (published || added || changed.length)}<Unpayable dates={dates.filter((one) => one.state === 'on_sale' && costsMoney(one))} />{/if}

    {#if dates.length}<section class="card" aria-labelledby="all">
      <header><h2 id="all">{word('dates')}</h2>
        {#if dates.some(isOver)}<span class="either push" role="group" aria-labelledby="all"><button type="button" aria-pressed={!past} onclick={() => go(here.path, true)}>{word('dates.to-come')}</button><button type="button" aria-pressed={past} onclick={() => go(`${here.path}?past`, true)}>{word('dates.past')}</button></span>{/if}</header>
      {#if picked.length}
        <div class="bulk" role="group" aria-label={word('dates.chosen', { n: picked.length })}>
          <strong aria-live="polite">{word('dates.chosen', { n: picked.length })}</strong>
          <Actions selected={picked} onask={(asked) => (form = asked)} />
          <button class="button stop" type="button" disabled={sold > 0 && !isExample(id)} onclick={() => (deleting = true)}>{word('dates.do.delete')}</button>
          <button class="button quiet" type="button" onclick={() => (chosen = new Set())}>{word('dates.do.none')}</button>
        </div>
      {/if}
      {#if shown.length}
        <!-- svelte-ignore a11y_no_noninteractive_tabindex: whoever has a keyboard alone scrolls it -->
        <div class="table-scroll" tabindex="0" role="group" aria-labelledby="all">
          <table class="list-table cards">
            <thead><tr><td><input type="checkbox" aria-label={word('dates.choose.all')} checked={picked.length === shown.length} indeterminate={picked.length > 0 && picked.length < shown.length} onchange={() => (chosen = picked.length === shown.length ? new Set() : new Set(shown.map((of) => of.id)))} /></td>
              <th scope="col" aria-sort="ascending">{word('dates.day')}</th><th scope="col" class="n">{word('dates.at')}</th><th scope="col" class="n">{word('dates.sold')}</th><th scope="col">{word('dates.opens')}</th><th scope="col">{word('dates.prices')}</th><th scope="col">{word('dates.state')}</th></tr></thead>
            <tbody>
              {#each rows as of (of.slots ? entryKey(of) : of.id)}
                {@const [parts, ids] = [of.slots ?? [of], idsOf(of)]}
                {@const zone = of.zone ?? 'UTC'}
                {@const { sold, free, held, blocked } = of.places}
                {@const hit = past ? undefined : parts.filter(takesPlace).map((one) => clash(slotOf(one))).find(Boolean)}
                {@const differing = parts.filter((one) => one.state !== of.state).length}
                {@const [unpriced, repriced] = [parts.filter((one) => !isPriced(one)), parts.filter((one) => keyOf(one) !== usual)].map((some) => some.map((one) => one.id).join())}
                {@const status = statusOf(parts.find((one) => one.id === of.id) ?? of, event?.state === 'published', Date.now())}
                {@const from = cheapest(of)}
                <tr use:reveal={isLinked(of)} aria-selected={ticks(chosen, ids).checked} data-date={of.id}>
                  <td><input type="checkbox" aria-label={word('dates.choose', { date: `${named(of)}, ${timesOf(parts)}` })} {...ticks(chosen, ids)} onchange={() => (chosen = toggled(chosen, ids))} /></td>
                  <th scope="row" class:gone={of.state === 'cancelled'}>{#if of.slots}{named(of)} <span class="acts"><button type="button" aria-expanded={isExpanded(of)} onclick={() => (expanded = toggled(expanded, [entryKey(of)]))}>{word('dates.slots', { n: ids.length })}</button></span>{:else}<a href="/admin/house/{of.id}">{named(of)}</a>{/if}{#if hasSeveralVenues}<span class="small dim venue"><Exact text={of.venue_name} /></span>{/if}</th>
                  <td class="n"><Exact text={timesOf(parts)} /></td>
                  <td class="n" data-name={word('dates.sold')}>{sold}<span class="dim">&nbsp;{word('dates.sold.of', { n: sold + free + held + blocked })}</span></td>
                  <td data-name={word('dates.opens')}>{of.on_sale_from ? date(of.on_sale_from, zone, { weekday: 'short', day: 'numeric', month: 'short', hour: 'numeric', minute: '2-digit' }) : word('dates.at-once')}{#if of.presales?.length || of.only_for}{#await import('$admin/catalogue/presales/PresaleSummary.svelte') then { default: Presales }}<Presales {of} {zone} />{/await}{/if}</td>
                  <td class="grow" data-name={word('dates.prices')}>{#if unpriced}<a class="tag bad" href="/admin/prices/{id}?dates={unpriced}">{word('dates.unpriced')}</a>{:else}{#if from}<Filled text={word('dates.price.from')} price={money(from, true)} />{/if}{#if repriced}&nbsp;<a class="tag" href="/admin/prices/{id}?dates={repriced}">{word('dates.price.other')}</a>{/if}{/if}</td>
                  <td><span class="row">{#if hit}<span class="tag" class:bad={hit.isCertain}><Filled text={word(hit.isCertain ? 'dates.clash' : 'dates.beside', { title: hit.title })} time={time(hit.starts_at, hit.zone)} /></span>{/if}{#if pending.showtimes[of.id]}<PendingTag id={of.id} />{:else}<span class="tag" class:ok={status === 'on_sale'} class:bad={of.state === 'cancelled'} class:warn={of.state === 'postponed'} data-state={of.state}>{word(`dates.state.${status}`)}</span>{/if}{#if differing}<span class="tag warn">{word('dates.slots.differ', { n: differing })}</span>{/if}</span></td>
                </tr>
              {/each}
            </tbody>
          </table>
        </div>
      {:else}
        <div class="empty"><p>{word(past ? 'dates.none.past' : 'dates.none')}</p></div>
      {/if}
    </section>{/if}
  </div>
  {#if form}<Change bind:form selected={picked} ondone={applied} onclose={() => (form = undefined)} />{/if}
  {#if publishing}<Publishing events={[event]} {dates} edits={publishing} ondone={applied} onclose={() => (publishing = undefined)} />{/if}
  {#if deleting}<Delete dates={picked} ondone={load} onno={() => (deleting = false)} />{/if}
{:else if !problem}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  .list-table { inline-size: 100%; }
  th .acts { display: inline-flex; }
  tbody th { white-space: nowrap; }
  .venue { display: block; font-weight: 400; white-space: normal; }
</style>
