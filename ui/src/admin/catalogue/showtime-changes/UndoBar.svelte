<!-- Counts down to each waiting change, and lets staff undo it or end the wait. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { minutes } from '$lib/api/clock';
  import { now } from '$lib/api/now.svelte';
  import { list } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { kindOf, pending } from './pending.svelte';
  import { when } from './preview-rows';
  import { t } from 'texts:admin-changes';

  type Change = Schemas['PendingChange'];
  let { address }: { address: string } = $props();
  const WAIT_MS = 600_000;
  const DUE_POLL_MS = 1_500;
  const TITLES_MAX = 2;
  const work = new Work();
  let completing: Change | undefined = $state.raw();
  let undone: Change | undefined = $state.raw();

  // These pages have their own controls at the bottom of the window, which the bar must not cover.
  const isOnTop = $derived(/^(sale|desk|door|plan|bank)(\/|$)/.test(address));
  const timeLeft = (change: Change) =>
    change.undoable ? Math.min(WAIT_MS, Math.max(0, Date.parse(change.due_at) - now())) : 0;

  repeat(DUE_POLL_MS, async () => {
    if (pending.changes.some((change) => !timeLeft(change))) await pending.load();
  });
  function dismiss(): void {
    undone = work.problem = undefined;
  }
  $effect(() => {
    void address;
    dismiss();
  });

  function nameOf({ showtimes }: Change): string {
    const [first] = showtimes;
    if (first && showtimes.length === 1) {
      const to = first.new_starts_at === first.starts_at ? '' : ` → ${when(first.new_starts_at, first.zone)}`;
      return `${first.title}, ${when(first.starts_at, first.zone)}${to}`;
    }
    const titles = [...new Set(showtimes.map((one) => one.title))];
    const count = t('change.count', { n: showtimes.length });
    return titles.length > TITLES_MAX ? count : `${list(titles)}, ${count}`;
  }

  const decide = (change: Change, how: 'undo' | 'complete') =>
    work.do(async () => {
      completing = undone = undefined;
      const params = { path: { pending: change.id } };
      await given(client.POST(`/api/v1/showtime-changes/{pending}/${how}`, { params })).finally(() => pending.load());
      if (how === 'undo') undone = change;
    });
  $effect(() => {
    if (undone?.showtimes.some(({ id }) => pending.showtimes[id])) undone = undefined;
  });
</script>

{#if pending.changes.length || undone || work.problem}
  <section class={['no-print', { 'on-top': isOnTop }]} aria-label={t('undo.title')}>
    {#if work.problem}
      <div class="result">
        <Refusal problem={work.problem} />
        <button class="button" type="button" onclick={dismiss}>{t('change.close')}</button>
      </div>
    {:else if undone}
      <div class="undo">
        <strong>{t('undo.done')}</strong>
        <p role="status">{nameOf(undone)}<span>{t('undo.done.more')}</span></p>
        <button class="button" type="button" onclick={dismiss}>{t('change.close')}</button>
      </div>
    {/if}
    {#each pending.changes as change (change.id)}
      {const left = $derived(timeLeft(change))}
      {const kind = $derived(change.showtimes[0] ? kindOf(change.showtimes[0]) : 'moved')}
      <div class="undo" data-pending={kind} style:--left="{(left / WAIT_MS) * 100}%">
        <strong role="timer">
          {#if left}<Filled text={t(`undo.in.${kind}`)} time={minutes(left)} />{:else}{t(
              change.undoable ? 'undo.waiting' : 'undo.due',
            )}{/if}
        </strong>
        <p role="status">
          {nameOf(change)}{change.by_name ? ` · ${t('undo.by', { name: change.by_name })}` : ''}
          {#if left}<span>{t('undo.meanwhile')}</span>{/if}
        </p>
        {#if change.undoable}
          <div class="row">
            <button class="button quiet" type="button" disabled={work.busy} onclick={() => (completing = change)}>
              {t('undo.now')}…
            </button>
            <button class="button" type="button" disabled={work.busy} onclick={() => decide(change, 'undo')}>
              {t('undo.do')}
            </button>
          </div>
        {/if}
      </div>
    {/each}
  </section>
{/if}
{#if completing}
  <Confirm
    title={t('undo.now.sure')}
    titleId="complete-title"
    does={t('undo.now')}
    onyes={() => completing && decide(completing, 'complete')}
    onno={() => (completing = undefined)}
  >
    <p><strong>{nameOf(completing)}</strong></p>
    <p>{t('undo.now.more')} {completing.refunds === 'later' ? '' : t('undo.now.refunds')}</p>
    {#if completing.choice}<p>{t('change.choice.more')}</p>{/if}
  </Confirm>
{/if}

<style>
  section {
    position: sticky;
    inset-block-end: var(--s3);
    z-index: 5;
    display: grid;
    gap: var(--s1);
    max-block-size: 40vh;
    margin: var(--s3) var(--gutter);
    overflow-y: auto;
    border-radius: var(--r-panel);
    box-shadow: var(--float);
  }
  .on-top {
    position: static;
    order: -1;
    box-shadow: none;
  }
  .result {
    padding: var(--s3);
    background: var(--raised);
  }
  .undo {
    --focus: #fff;
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--s2) var(--s4);
    padding: var(--s3) var(--s4);
    background: light-dark(#1a191e, #3a3842);
    color: #fff;
  }
  .undo::after {
    content: '';
    position: absolute;
    inset: auto auto 0 0;
    inline-size: var(--left, 0);
    block-size: 3px;
    background: #8ab8f5;
  }
  .undo strong {
    font-size: var(--t-l);
    font-variant-numeric: tabular-nums;
  }
  .undo p {
    flex: 1;
    max-inline-size: none;
    margin: 0;
    overflow-wrap: anywhere;
  }
  .undo span {
    display: block;
    font-size: var(--t-xs);
    color: #d0cdd6;
  }
  .undo .button {
    border-color: transparent;
    background: #fff;
    color: #1a191e;
  }
  .undo .quiet {
    background: none;
    color: inherit;
  }
  @media (max-width: 62em) {
    .undo p {
      order: 1;
      flex-basis: 100%;
    }
  }
  @media (max-width: 40em) {
    section {
      inset-block-end: 4rem;
    }
  }
</style>
