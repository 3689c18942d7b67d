<!-- Everybody who has a ticket for a performance or for a whole event, with their answers. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { save } from '$lib/components/download';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { dayShort, time } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import DataTable from '$admin/kit/DataTable.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { houseZone } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { credentials, may } from '$admin/shared/session/session.svelte';
  import { pages, type Shown, shown } from '$admin/shared/showtimes/programme';
  import { whenOf } from '$admin/catalogue/blocks/showtime-scope';
  import Tabs from '$admin/catalogue/events/Tabs.svelte';
  import AddGuestsButton from './AddGuestsButton.svelte';
  import { t } from 'texts:admin+admin-attendees';

  type Attendee = Schemas['Attendee'];
  type Subject = { event: Schemas['Event']; dates: { id: string; zone?: string | null }[]; one?: Shown };

  let { id }: { id: string } = $props();
  const TYPING_MS = 200;
  const isEvent = $derived(id.startsWith('evt_'));
  const scope: Record<string, string> = $derived({ [isEvent ? 'event' : 'showtime']: id });
  let typed = $state(new URLSearchParams(here.query).get('q') ?? '');
  const q = $derived(typed.trim());
  let summary: Schemas['AttendeeList'] | undefined = $state.raw();
  const list = new Paged<Attendee>();
  const saving = new Work();

  const subject = Query.of(async (): Promise<Subject> => {
    if (!isEvent) return shown(id).then((one) => ({ event: one.event, dates: [one.showtime], one }));
    const [event, { value: dates = [] }] = await Promise.all([
      given(client.GET('/api/v1/events/{event}', { params: { path: { event: id } } })),
      pages({ event: id }).next(),
    ]);
    return { event, dates };
  });

  function load(): Promise<void> {
    const wanted = q;
    return list.load(async (page) => {
      const query = { ...scope, ...page, q: wanted || undefined };
      const found = (await given(client.GET('/api/v1/attendees', { params: { query } }))) as Schemas['AttendeeList'];
      if (wanted === q) summary = found;
      return found;
    });
  }
  function search(): void {
    go(`/admin/attendees/${id}${q && `?${new URLSearchParams({ q })}`}`, true);
    void load();
  }
  let isStarted = false;
  $effect(() => {
    void q;
    const timer = isStarted ? setTimeout(search, TYPING_MS) : void untrack(load);
    isStarted = true;
    return () => clearTimeout(timer);
  });

  function saveAs(format: 'csv' | 'xlsx'): void {
    const query = new URLSearchParams({ ...scope, ...(q ? { q } : {}), format, language: language() });
    void saving.do(() => save(`/api/v1/attendees?${query}`, credentials(), `attendees.${format}`));
  }
  function answerTo(event: Schemas['Event'], question: string, { answers }: Attendee): string {
    const answer = answers[question] ?? '';
    const isYesNo = event.questions?.some(({ id, kind }) => id === question && kind === 'yes_no');
    return isYesNo && (answer === 'yes' || answer === 'no') ? t(answer) : answer;
  }
</script>

{#snippet cell(name: string, text: string)}
  <td data-name={name} class={{ blank: !text }}><Exact {text} /></td>
{/snippet}

{#if subject.value}
  {const { event, dates, one } = $derived(subject.value)}
  <Head title={event.title} window="{t('attendees')}: {event.title}">
    {#snippet sub()}
      {t('attendees')} · {#if one}<Exact text={whenOf(one.showtime)} /> ·
        <a href="/admin/attendees/{event.id}">{t('attendees.all')}</a>
      {:else}{t('attendees.all')}{/if}
    {/snippet}
    {#if one}
      <a class="button" href="/admin/front-of-house/{id}">{t('front_of_house')}</a>
      <AddGuestsButton shown={one} onadded={load} />
    {/if}
  </Head>
  {#if !one && may('manage')}<Tabs event={id} at="attendees" />{/if}
  <div class="above">
    <label class="field">
      <span>{t('attendees.find')}</span>
      <input type="search" autocomplete="off" spellcheck="false" maxlength="200" bind:value={typed} />
    </label>
    {#each ['csv', 'xlsx'] as const as format (format)}
      <button class="button" type="button" disabled={saving.busy} onclick={() => saveAs(format)}>
        {t(`attendees.${format}`)}
      </button>
    {/each}
  </div>
  {#if saving.problem}<Refusal problem={saving.problem} />{/if}
  {#if list.problem}<Refusal problem={list.problem} retry={load} />{/if}
  {#if summary && list.items}
    {const { questions, total, arrived } = $derived(summary)}
    {const hasExtras = $derived(list.items.some(({ extras }) => extras.length))}
    <p class="dim" role="status" data-total>
      {total ? t('door.came', { n: arrived, all: total }) : t(q ? 'attendees.find.none' : 'attendees.none')}
    </p>
    {#if total}
      <section class="card">
        <DataTable
          data-attendees
          rows={list.items}
          key={({ ticket }) => ticket}
          columns={[
            t('form.name'),
            ...(one ? [] : [t('attendees.performance')]),
            t('attendees.ticket'),
            ...(hasExtras ? [t('attendees.extras')] : []),
            t('door.who.came'),
            ...questions.map(({ text }) => text),
          ]}
        >
          {#snippet row(person)}
            {const zone = $derived(dates.find((date) => date.id === person.showtime)?.zone ?? houseZone)}
            {const kind = $derived(
              new Set([person.package_name, ...person.ticket_type_name.split(', '), person.label]),
            )}
            <tr>
              <th scope="row" class="whole">
                <a href="/admin/order/{person.order}"><Exact text={person.name || person.booking_reference} /></a>
                {#if person.buyer && person.buyer !== person.name}
                  <div class="small dim">{t('door.buyer', { name: person.buyer })}</div>
                {/if}
              </th>
              {#if !one}
                <td><Exact text="{dayShort(person.starts_at, zone)}, {time(person.starts_at, zone)}" /></td>
              {/if}
              <td><Exact text={[...kind].filter(Boolean).join(', ')} /></td>
              {#if hasExtras}{@render cell(t('attendees.extras'), person.extras.join(', '))}{/if}
              <td data-name={t('door.who.came')} class={{ blank: !person.arrived_at }}>
                {#if person.arrived_at}<Exact text={time(person.arrived_at, zone)} />{/if}
              </td>
              {#each questions as question (question.id)}
                {@render cell(question.text, answerTo(event, question.id, person))}
              {/each}
            </tr>
          {/snippet}
        </DataTable>
        {#if list.next}
          <footer><button class="button" type="button" onclick={() => list.more()}>{t('more')}</button></footer>
        {/if}
      </section>
    {/if}
  {:else if !list.problem}
    <div class="skeleton" aria-hidden="true"><div></div></div>
  {/if}
{:else}
  {#if subject.problem}<Head title={t('attendees')} />{/if}
  <Loaded of={subject} />
{/if}

<style>
  .field {
    flex: 0 1 22rem;
  }
  .field input {
    inline-size: 100% !important;
  }
  th .small {
    font-weight: 400;
  }
  @media (max-width: 40em) {
    tr > * {
      overflow-wrap: anywhere;
    }
    tr > td.blank {
      display: none !important;
    }
  }
</style>
