<!-- Imports sold tickets: the file, which performance is which, what has to be created, and the server's check.
     A programme is such a file without tickets, so its page differs only in its words. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { t } from 'texts:admin+admin-lists+admin-moving';
  import Exact from '$lib/components/Exact.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { IMPORTED_SHOWTIMES_MAX, IMPORTED_TICKETS_MAX } from '$admin/kit/limits';
  import ImportFileSteps from '$admin/imports/lists/ImportFileSteps.svelte';
  import ImportSampleTable from '$admin/imports/lists/ImportSampleTable.svelte';
  import { TEMPLATES } from '$admin/imports/lists/template';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { works } from '$admin/shared/session/session.svelte';
  import TicketImportDone from './TicketImportDone.svelte';
  import TicketImportCheck from './TicketImportCheck.svelte';
  import { isTicket } from '$admin/shared/spreadsheets/columns';
  import { moving, type ImportResult } from './ticket-import.svelte';
  import NewDates from './NewDates.svelte';
  import TicketImportReview from './TicketImportReview.svelte';
  import { storedTicket } from './sample-line';
  import ImportedTicketSendPanel from './ImportedTicketSendPanel.svelte';
  import ShowList from './ShowList.svelte';
  import { counted } from './words';

  let { id }: { id: string } = $props();
  const isProgramme = $derived(id === 'import');
  const it = moving();
  const { work, journal, setup } = $derived(it);
  let saving = $state(false);

  onMount(() => {
    if (!work.busy && it.tables) void work.do(() => it.resume());
    // If the session has ended, the import goes on after signing in again.
    return () => works() && it.leave();
  });

  function save(): Promise<void> {
    saving = true;
    return it.save().finally(() => (saving = false));
  }
  function next(): void {
    // The button stays in view while scrolling, but progress and errors appear at the top.
    scrollTo(0, 0);
    void work.do(() => (it.wanted.length ? it.create() : save()));
  }
  function keepLeftOver(): void {
    journal.keep();
    void work.do(() => it.resume());
  }
  const result = $derived(it.trial.answer);
  let previous: ImportResult | undefined;
  /** The last check stays until the next arrives, so that answering in it keeps the focus and the scroll position. */
  const shown = $derived.by(() => (previous = result ?? (it.trial.asking ? previous : undefined)));
  const abandon = () => work.do(() => it.abandon());
  /** An earlier import was interrupted, or could not clear up. */
  const leftOver = $derived(journal.made.length > 0 && !it.created && !work.busy);
  const limit = $derived.by(() => {
    if (it.tooManyShows) return t('moving.limit.dates', { max: IMPORTED_SHOWTIMES_MAX });
    const max = IMPORTED_TICKETS_MAX;
    return it.tickets > max ? t('moving.limit.tickets', { n: it.tickets, max }) : '';
  });
  /** Why the main button cannot be used yet. */
  const why = $derived.by(() => {
    if (leftOver) return t('moving.gap.left');
    if (limit) return t('moving.gap.limit');
    if (it.questions) return t('moving.gap.questions', { n: it.questions });
    if (it.open.length) return t('moving.dates.open', { n: it.open.length });
    const [gap] = setup.proposal.gaps;
    if (it.wanted.length) return gap ? t(`moving.gap.${gap}`) : '';
    if (it.trial.asking) return t('moving.checking');
    if (result?.unclear) return t('moving.gap.doubts', { n: result.unclear });
    if (result?.wrong && !it.leaveOut) return t('moving.wrong', { n: result.wrong });
    if (result?.list_priced && !it.unpriced) return t('moving.gap.unpriced');
    return !it.tickets || (result && !result.tickets && !result.completed) ? t('moving.nothing') : '';
  });
  const action = $derived.by(() => {
    const n = setup.proposal.dates.length;
    if (n) return t(it.tickets ? 'moving.create.check' : 'moving.create', { n });
    if (it.wanted.length) return t('moving.continue');
    if (result?.tickets) return t('moving.do', { n: result.tickets });
    return result?.completed ? t('moving.do.complete', { n: result.completed }) : t('moving.do.none');
  });
  const doing = $derived.by(() => {
    if (journal.progress) return t(`moving.${journal.progress.doing}`, journal.progress);
    if (saving) return t('moving.importing');
    return work.busy && !it.tables ? t('moving.reading') : '';
  });
</script>

{#snippet button(label: string, onclick: () => unknown)}
  <button class="button" type="button" disabled={work.busy} {onclick}>{label}</button>
{/snippet}

<svelte:window onbeforeunload={(event) => (journal.progress || it.created) && event.preventDefault()} />
<Head
  title={t(isProgramme ? 'moving.programme' : 'lists.tickets.import')}
  back={isProgramme
    ? { href: '/admin/programme', name: t('nav.season') }
    : { href: '/admin/move-in', name: t('lists.move_in') }}
>
  {#if it.tables && !it.done}
    {#if why}<span class="small dim" id="why" role="status">{why}</span>{/if}
    <button
      class="button main"
      type="button"
      aria-describedby={why ? 'why' : undefined}
      disabled={work.busy || !!why || !(it.wanted.length || result)}
      onclick={next}
    >
      {action}
    </button>
  {/if}
</Head>
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if it.trial.problem}<Refusal problem={it.trial.problem} retry={() => it.check()} />{/if}
{#if doing}
  <div class="note" data-doing>
    <p class="row">
      <span id="doing" role="status">{doing}</span>
      {#if journal.progress}
        <progress max={journal.progress.of} value={journal.progress.done} aria-labelledby="doing"></progress>
      {:else}<progress aria-labelledby="doing"></progress>{/if}
      {#if journal.progress?.doing === 'creating'}
        <button class="button" type="button" onclick={() => journal.stop()}>{t('moving.abandon')}</button>
      {/if}
    </p>
  </div>
{:else if leftOver}
  <div class="note warn" role="alert" data-left>
    <p>
      {t('moving.left', { things: counted(journal.made) })}
      <Exact text={[...new Set(journal.made.map(({ name }) => name))].join(' · ')} />
    </p>
    <p class="row">
      {@render button(t('moving.left.remove'), abandon)}
      {@render button(t('moving.left.keep'), keepLeftOver)}
    </p>
  </div>
{:else if it.created}
  <div class="note" role="status" data-created>
    {#if journal.made.length}
      <p><strong>{t('moving.created', { things: counted(journal.made) })}</strong> {t('moving.created.more')}</p>
    {/if}
    <p class="row">
      {@render button(t('moving.abandon'), abandon)}
      {#if journal.made.length && result && (!result.tickets || result.wrong)}
        {@render button(t('moving.created.keep'), () => it.finish())}
      {/if}
    </p>
  </div>
{:else if journal.stayed}
  <div class="note" role="status" data-removed>
    <p>{journal.stayed.length ? t('moving.stayed', { things: counted(journal.stayed) }) : t('moving.removed')}</p>
  </div>
{/if}

{#if !it.tables}<p class="lead">
    {isProgramme ? t('moving.programme.lead') : `${t('moving.lead')} ${t('moving.quiet')}`}
  </p>{/if}
<div class="stack">
  {#if it.done}
    <TicketImportDone {it} {...it.done} />
  {:else if limit}<p class="note bad" role="alert" data-limit>{limit}</p>{/if}
  <ImportFileSteps
    list={it}
    {work}
    template={isProgramme ? TEMPLATES.programme : TEMPLATES.tickets}
    hint={t(isProgramme ? 'moving.programme.file' : 'moving.file.more')}
    columns={it.doubted}
    asksFirst={it.asksFirst}
    isSettled={!!(it.created || it.done)}
  >
    <TicketImportReview {it} />
    <ImportSampleTable
      lines={it.lines}
      rows={it.included.flatMap(({ entries }) => entries.filter(isTicket))}
      stored={(entry) => storedTicket(entry, it.shows)}
    />
  </ImportFileSteps>
  {#if it.tables && !it.done}
    <div class="stack" inert={work.busy}>
      {#if !it.created && it.shows.length}<ShowList {it} />{/if}
      {#if !it.created && it.wanted.length}<NewDates {setup} />{/if}
      {#if shown}<TicketImportCheck {it} {shown} />{/if}
    </div>
  {:else if !isProgramme}<ImportedTicketSendPanel />{/if}
</div>

<style>
  progress {
    flex: 1;
    accent-color: var(--accent);
  }
</style>
