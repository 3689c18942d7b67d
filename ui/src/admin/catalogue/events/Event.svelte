<!-- An event's texts and pictures: made with its title, saved while one types, and shown to buyers when that is wanted. -->
<script lang="ts">
  import { onDestroy, onMount, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { time } from '$lib/i18n/format';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { houseZone } from '$admin/kit/time/days';
  import ExtrasOfEvent from '$admin/catalogue/extras/EventExtrasCard.svelte';
  import { addUsualExtras } from '$admin/catalogue/extras/event-extras';
  import EventPassesCard from '$admin/catalogue/packages/EventPassesCard.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import Details from './Details.svelte';
  import { Editing } from './editing.svelte';
  import Exchanges from './ExchangeSettingsCard.svelte';
  import News from './News.svelte';
  import Pictures from './Pictures.svelte';
  import PromoterLink from './PromoterLinkCard.svelte';
  import Publish from './Publish.svelte';
  import Questions from './Questions.svelte';
  import Sale from './Sale.svelte';
  import Tabs from './Tabs.svelte';
  import Texts from './Texts.svelte';
  import Venues from './Venues.svelte';
  import { word } from 'texts:admin-event';

  let { id }: { id: string } = $props();
  /** How often it is looked whether somebody else changes the event. */
  const LOOK_EVERY_MS = 10_000;

  // The page is made anew for each event, and stays when a new one has got its address.
  // svelte-ignore state_referenced_locally
  const of = id === 'new' ? '' : id;
  const editing = new Editing();
  const opening = new Work();
  const copying = new Work();
  let ready = $state(false);
  let asksCopy = $state(false);
  let copiesDates = $state(true);
  let plans = $state(true);
  let dates: Schemas['Showtime'][] = $state.raw([]);

  const load = () => opening.do(async () => {
    await editing.load(of);
    ready = true;
  });
  /** Whether dates can be added. A venue is enough, because general admission needs no plan. */
  async function lookForPlans(): Promise<void> {
    const house = organization();
    if (!house) return;
    const venues = await given(client.GET('/api/v1/venues', { params: { query: { organization: house, limit: 1 } } }));
    plans = venues.items.length > 0;
  }
  onMount(() => {
    void load();
    lookForPlans().catch(() => undefined);
  });
  repeat(LOOK_EVERY_MS, async () => {
    if (ready) await editing.look();
  });
  $effect(() => {
    void editing.changes;
    if (ready) untrack(() => editing.typed());
  });
  onDestroy(editing.leave);

  const hasDates = $derived(dates.some(({ state }) => state !== 'cancelled'));
  const copy = () => copying.do(async () => {
    asksCopy = false;
    const made = await editing.copy(word('event.copy.title', { title: editing.fields.title.trim() }).slice(0, 200));
    // The copy exists by now, and its page shows which extras it has.
    await addUsualExtras(made, editing.id).catch(() => undefined);
    go(hasDates && copiesDates ? `/admin/dates/${made}?copy=${editing.id}` : `/admin/event/${made}`);
  });
  const status = $derived.by(() => {
    if (!ready || !editing.id) return '';
    const { changes: { length: n }, live, savedAt } = editing;
    const saved = savedAt ? word('event.saved', { time: time(savedAt, houseZone) }) : '';
    const now = live && n ? word('event.unpublished', { n }) : editing.problem || editing.both.length || editing.lacks.length ? word('event.kept') : n ? word('event.saving') : saved;
    return [word(`event.is.${editing.state}`), now].filter(Boolean).join(' · ');
  });
  const gone = $derived(editing.id && editing.problem?.status === 404);
</script>

<Head title={editing.fields.title.trim() || (ready && !editing.id ? word('event.new') : '…')} back={{ href: '/admin/programme', name: word('event.programme') }} state={editing.state}>
  {#snippet sub()}<span role="status" data-saved={!editing.changes.length}>{status}</span>{/snippet}
  {#if editing.id}
    <a class="button quiet" href="/e/{editing.id}?preview={organization()}" target="_blank">{word('event.preview')}</a>
    <button class="button" type="button" disabled={copying.busy} onclick={() => (hasDates ? (asksCopy = true) : copy())}>{word('event.copy')}</button>
  {/if}
</Head>
{#if asksCopy}
  <Confirm title={word('event.copy')} does={word('event.copy')} onyes={copy} onno={() => (asksCopy = false)}>
    <p>{word('event.copy.more')}</p>
    <label class="check"><input type="checkbox" bind:checked={copiesDates} />{word('event.copy.dates')}</label>
  </Confirm>
{/if}
{#if opening.problem}<Refusal problem={opening.problem} retry={load} />{/if}
{#if copying.problem}<Refusal problem={copying.problem} />{/if}
{#if gone}<div class="note bad" role="alert"><p>{word('event.gone')}</p></div>
{:else if editing.problem?.status}<Refusal problem={editing.problem} />{/if}
{#if ready}
  {#if editing.id}<Tabs event={editing.id} at="event" />{/if}
  {#if !plans}<div class="note warn row"><p>{word('event.venue.first')}</p><a class="button" href="/admin/venues">{word('event.venue.make')}</a></div>{/if}
  <div class="cols">
    <div class="stack">
      <Texts {editing} />
      <Pictures {editing} />
      <Details {editing} />
      <Sale {editing} />
      <Exchanges {editing} />
      <Questions {editing} />
      {#if editing.id}
        <div class="stack" id="event-more" {@attach (cards) => void (here.hash === '#event-more' && cards.scrollIntoView())}>
          <EventPassesCard event={editing.id} {dates} isPublished={editing.live} />
          <ExtrasOfEvent event={editing.id} gotUsual={editing.gotUsualExtras} />
        </div>
      {/if}
      <Venues {dates} />
      {#if editing.id}<PromoterLink event={editing.id} />{/if}
    </div>
    <div class="stack beside"><News {editing} /><Publish {editing} {plans} bind:dates /></div>
  </div>
{:else if !opening.problem}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  /* A link to a field shows its name as well, below the page's head. */
  .cols :global([id^='event-']) { scroll-margin-block-start: 2rem; }
  .cols #event-more { scroll-margin-block-start: 6rem; }
  /* In one column the news come first. */
  @media (max-width: 61.99em) { .beside { display: contents; } .beside > :global(.news) { order: -1; } }
  @media (min-width: 62em) { .beside { position: sticky; inset-block-start: 4.5rem; } }
</style>
