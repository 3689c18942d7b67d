<!-- The preview of every change to performances: totals, a row for each, the e-mail, and the confirmation. -->
<script lang="ts">
  import { onMount, type Snippet, untrack } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { openAtTop } from '$admin/kit/open-dialog';
  import { CHANGED_SHOWTIMES_MAX } from '$admin/kit/limits';
  import Refusal from '$admin/kit/Refusal.svelte';
  import ChangeMailPreview from './ChangeMailPreview.svelte';
  import { pending } from './pending.svelte';
  import { Review } from './review.svelte';
  import { type Edit, type Row } from './preview-rows';
  import ChangePreviewTable from './ChangePreviewTable.svelte';
  import ChangePreviewTotals from './ChangePreviewTotals.svelte';
  import { t } from 'texts:admin+admin-changes';

  type Props = {
    title: string;
    /** Undefined while the form is incomplete. */
    edits: Edit[] | undefined;
    refunds?: Schemas['CancellationRefunds'];
    choice?: Schemas['ShowtimeChange']['choice'];
    pricesOf?: string;
    /** More performances than this are reviewed and applied in several parts. */
    partSize?: number;
    /** The text of the button, for so many included performances. */
    action: (n: number, refunds: Schemas['ChangeRefunds'][]) => string;
    isGrave?: boolean;
    /** A warning that only repeats what staff asked for, and so is not shown. */
    intended?: Row['warnings'][number]['kind'];
    mayReinstate?: boolean;
    /** Whether `ondone` has work of its own, so that the button is of use without any performance. */
    mayBeEmpty?: boolean;
    isBlocked?: boolean;
    /** The form, or notes about the change. */
    children: Snippet;
    /** More about a row that has a warning or was refused. */
    detail?: Snippet<[Row]>;
    ondone: (changed: Row[]) => unknown;
    /** Called on going back after some parts were applied. By default it is `ondone`. */
    onpartial?: (changed: Row[]) => unknown;
    onclose: () => void;
  };
  let {
    title,
    edits,
    refunds,
    choice,
    pricesOf,
    partSize = CHANGED_SHOWTIMES_MAX,
    action,
    isGrave,
    mayReinstate = false,
    intended,
    mayBeEmpty,
    isBlocked,
    children,
    detail,
    ondone,
    onpartial = ondone,
    onclose,
  }: Props = $props();
  const review = new Review(
    untrack(() => mayReinstate),
    untrack(() => intended),
  );
  let dialog: HTMLDialogElement;
  let part = $state(1);
  let changed: Row[] = $state.raw([]);
  let isBusy = $state(false);

  const { preview, included } = $derived(review);
  const parts = $derived(Math.ceil((edits?.length ?? 0) / partSize));
  const titles = $derived([...new Set(preview?.showtimes.map((row) => row.title))]);
  const delayed = $derived(included.filter((row) => row.delayed).length);
  const isReady = $derived(
    review.isCurrent && !review.isStale && !isBusy && !isBlocked && (included.length > 0 || mayBeEmpty || part < parts),
  );
  const isAnnounced = $derived(!!preview?.customers?.by_email && preview.has_mail_server);
  const timing = $derived.by(() => {
    if (delayed) return delayed < included.length ? 'mixed' : 'delayed';
    return isAnnounced ? 'announced' : 'now';
  });

  onMount(() => {
    openAtTop(dialog);
    return () => review.show(undefined);
  });
  $effect(() => {
    const showtimes = edits?.slice((part - 1) * partSize, part * partSize);
    // Once the model has the new prices, it no longer tells which ones were usual.
    const model = changed.some((row) => row.id === pricesOf) ? undefined : pricesOf;
    const change = showtimes && { showtimes, refunds, choice, prices_of: model };
    untrack(() => review.show(change));
  });

  async function apply(): Promise<void> {
    isBusy = true;
    const rows = await review.apply();
    if (rows?.some((row) => row.delayed)) await pending.load();
    if (rows && part < parts) [changed, part] = [[...changed, ...rows], part + 1];
    else if (rows) await ondone([...changed, ...rows]);
    isBusy = false;
  }
</script>

<dialog
  bind:this={dialog}
  aria-labelledby="preview-title"
  data-current={review.isCurrent}
  oncancel={(event) => isBusy && event.preventDefault()}
  onclose={() => (changed.length ? onpartial(changed) : onclose())}
>
  <div class="heading">
    <h2 id="preview-title">{title}</h2>
    {#if titles.length === 1}<span class="dim">{titles[0]}</span>{/if}
    <span class="tag push">{changed.length ? t('change.done', { n: changed.length }) : t('change.not-yet')}</span>
  </div>
  <div class="columns" inert={isBusy}>
    <div class="stack">
      <div class="card"><div class="in stack form">{@render children()}</div></div>
      {#if parts > 1}<p class="note warn">{t('change.part', { part, parts, n: partSize })}</p>{/if}
      {#if preview}
        <ChangePreviewTotals {preview} hasChoice={!!choice} />
        <ChangePreviewTable {review} showsTitles={titles.length > 1} {detail} />
      {/if}
    </div>
    {#if preview?.customers && preview.customers.by_email + preview.customers.without_email > 0}
      <ChangeMailPreview customers={preview.customers} email={preview.email} hasMailServer={preview.has_mail_server} />
    {/if}
  </div>
  <div class="confirm">
    {#if review.isStale}
      <div class="alert note warn" role="alert">
        {t('change.stale')}
        <button class="button small" type="button" onclick={() => location.reload()}>{t('change.reload')}</button>
      </div>
    {:else if review.problem}
      <div class="alert">
        <Refusal problem={review.problem} retry={review.isCurrent ? undefined : () => review.refresh()} />
      </div>
    {:else if review.wasOutdated}
      <div class="alert note warn" role="alert">{t('change.outdated')}</div>
    {/if}
    <p role="status">
      {#if !edits}{t('change.incomplete')}
      {:else if !review.isCurrent || review.isStale}{review.problem ? '' : t('change.checking')}
      {:else if included.length}
        <strong>{t('change.will', { n: included.length })}</strong>
        <span class="small dim">{t(`change.timing.${timing}`, { n: delayed })}</span>
      {:else}{t('change.nothing')}{/if}
    </p>
    <button class="button" type="button" disabled={isBusy} onclick={() => dialog.close()}>{t('confirm.no')}</button>
    <button class="button {isGrave ? 'call-off' : 'main'}" type="button" disabled={!isReady} onclick={apply}>
      {#if included.length || mayBeEmpty}{action(included.length, preview?.customers?.refunds ?? [])}
      {:else}{part < parts ? t('change.part.next') : t('change.apply')}{/if}
    </button>
  </div>
</dialog>

<style>
  dialog[open] {
    display: flex;
    flex-direction: column;
    inline-size: 100%;
    max-inline-size: none;
    block-size: 100%;
    max-block-size: none;
    margin: 0 0 0 auto;
    padding: 0;
    border: 0;
    background: var(--ground);
    color: inherit;
  }
  dialog::backdrop {
    background: #1a191e59;
  }
  .heading,
  .confirm {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2) var(--s3);
    padding: var(--s3) var(--gutter);
    border-block: 1px solid var(--hair);
    background: var(--card);
    overflow-wrap: anywhere;
  }
  h2 {
    margin: 0;
    font-size: var(--t-2xl);
  }
  .columns {
    flex: 1;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    min-block-size: 10rem;
    overflow-y: auto;
  }
  .columns > .stack {
    padding: var(--gap) var(--gutter);
  }
  .form {
    gap: var(--s3);
    max-inline-size: 50rem;
  }
  .confirm {
    justify-content: end;
  }
  .confirm p {
    flex: 1 1 20rem;
    display: grid;
    align-content: center;
    max-inline-size: none;
    min-block-size: 2.5rem;
    margin: 0;
  }
  .alert {
    flex-basis: 100%;
    margin: 0;
  }
  .note {
    margin: 0;
  }
  @media (max-width: 62em) {
    .confirm p {
      flex-basis: 100%;
    }
    .confirm > :last-child {
      flex: 1 1 0;
    }
  }
  @media (min-width: 73.76em) {
    dialog[open] {
      inline-size: calc(100% - 12.75rem);
    }
    .columns {
      grid-auto-flow: column;
      grid-auto-columns: min(25rem, 28vw);
    }
  }
</style>
