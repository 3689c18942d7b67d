<!-- The basket's one timer, which shows the earliest deadline, and the warning shortly before it. -->
<script module lang="ts">
  /** The deadlines that were warned of. A warning that was closed on one page does not come up again on the next. */
  const warnedOf: number[] = [];
</script>

<script lang="ts">
  import { type Snippet, untrack } from 'svelte';
  import { minutes } from '$lib/api/clock';
  import { type Problem, told } from '$lib/api/problem';
  import { lasting } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { READ_AHEAD_MS, type TimedBasket, type TimedHold, warningMs } from '$domain/basket/hold-deadlines';
  import { t } from 'texts:basket';

  /** `isElsewhere` is for pages other than the basket's own. `warning` replaces the warning's text and buttons. */
  type Props = {
    basket: TimedBasket;
    mayWarn?: boolean;
    isElsewhere?: boolean;
    label?: string;
    children?: Snippet;
    warning?: Snippet<[textId: string, close: () => void]>;
  };
  let { basket, mayWarn = true, isElsewhere = false, label, children, warning }: Props = $props();
  const id = $props.id();
  const TICK_MS = 250;
  const ASK_AGAIN_MS = 2_000;
  /** Screen readers are told when this many seconds are left. */
  const ANNOUNCED_S = [300, 120, 60, 30];

  const deadline = ({ expiresAt }: TimedHold) => Date.parse(expiresAt);
  const [first] = $derived([...basket.timed].sort((a, b) => deadline(a) - deadline(b)));
  const kind = $derived(basket.timed.some(({ hasSeats }) => hasSeats) ? '' : '.tickets');
  let left = $state(0);
  let announcement = $state('');
  let refusal: Problem | undefined = $state.raw();
  /** A hold that has lasted as long as it may can still have extensions left. */
  const canExtend = $derived(!!first?.canExtend && refusal?.reason !== 'no-extension-left');
  let bar: HTMLElement | undefined = $state();
  let dialog: HTMLDialogElement | undefined = $state();
  let title: HTMLElement | undefined = $state();
  let isExtending = false;
  /** The reading of the holds before the warning of a deadline. */
  let reading = { deadline: 0, waitsUntil: 0 };
  const warnsAt = $derived(first ? warningMs(first.holdTimeMs) : 0);
  const titles = $derived(
    basket.timed.flatMap((hold) => (first && deadline(hold) - deadline(first) < warnsAt && hold.title) || []),
  );
  let [announced, askedAt] = [0, -Infinity];
  let announcedFor: string | undefined;

  const close = () => dialog?.close();
  const timeLeft = () => (first ? basket.clock.until(first.expiresAt) : 0);
  function tick(): void {
    const ms = (left = timeLeft());
    const seconds = Math.ceil(ms / 1000);
    // The deadline is a later one now, so what was announced is no longer true.
    if (announced && first?.expiresAt !== announcedFor) [announced, announcement] = [0, ''];
    announcedFor = first?.expiresAt;
    const mark = ANNOUNCED_S.find((at) => seconds <= at && seconds > at - 10);
    if (mark && mark !== announced) [announced, announcement] = [mark, t('timer.left', { time: lasting(mark) })];
    // Another tab may have got more time.
    if (ms > warnsAt) close();
    if (first && ms && ms <= warnsAt + READ_AHEAD_MS && mayWarn) prepareWarning(deadline(first), ms <= warnsAt);
    if (ms || performance.now() - askedAt < ASK_AGAIN_MS) return;
    // The cluster's clock decides, so it is asked before the page says that time is up.
    askedAt = performance.now();
    close();
    void basket.load();
  }
  $effect(() => {
    void first;
    untrack(tick);
    const timer = setInterval(tick, TICK_MS);
    return () => clearInterval(timer);
  });

  /** The warning waits a moment for the holds to be read, but comes even if no node answers. */
  function prepareWarning(of: number, isDue: boolean): void {
    if (warnedOf.includes(of)) return;
    if (reading.deadline !== of) {
      const started = (reading = { deadline: of, waitsUntil: performance.now() + READ_AHEAD_MS });
      void basket.load().then(() => (started.waitsUntil = 0));
    }
    if (!isDue || performance.now() < reading.waitsUntil) return;
    warnedOf.push(of);
    refusal = undefined;
    warn();
  }

  function warn(): void {
    if (!dialog?.open) dialog?.showModal();
    // With the focus on the button, somebody who is typing would answer the warning without having seen it.
    title?.focus();
  }

  async function extend(): Promise<void> {
    if (isExtending) return;
    [isExtending, refusal] = [true, undefined];
    // The bar's button is about to go.
    if (!dialog?.open) bar?.focus({ preventScroll: true });
    const before = first?.expiresAt;
    const problem = await basket.extend();
    isExtending = false;
    tick();
    if (!left) return;
    if (first?.expiresAt === before) {
      refusal = problem;
      return warn();
    }
    close();
    announcement = t(`timer.extended${kind}`, { time: minutes(left) });
  }
</script>

<section aria-label={label ?? t('timer')}>
  <div class="bar" tabindex="-1" bind:this={bar}>
    <div class="wrap">
      <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
        <circle cx="12" cy="12" r="9" /><path d="M12 7v5l3 2" />
      </svg>
      {label ?? t(isElsewhere ? 'timer.held.basket' : 'timer.held')}
      <span class="timer" role="timer"><Exact text={minutes(left)} /></span>
      {#if canExtend && left <= warnsAt}<button class="button quiet small" type="button" onclick={extend}>
          {t('timer.more')}
        </button>{/if}
    </div>
  </div>
  {@render children?.()}
  <p class="vh" role="status" data-said>{announcement}</p>
</section>
<dialog class="sheet" bind:this={dialog} aria-labelledby="{id}-title" aria-describedby={id}>
  <h2 id="{id}-title" tabindex="-1" bind:this={title}>
    <Filled text={t(canExtend ? 'timer.warn' : 'timer.left')} time={minutes(left)} />
  </h2>
  {#if warning}{@render warning(id, close)}{:else}
    <p {id} aria-live="assertive">
      {#if titles.length}<strong>{titles.join(', ')}</strong><br />{/if}
      {refusal ? told(refusal) : t(canExtend ? `timer.warn.more${kind}` : `timer.last${kind}`)}
    </p>
    <div class="row">
      <button class="button main" type="button" onclick={canExtend ? extend : close}>
        {t(canExtend ? `timer.warn.keep${kind}` : 'timer.last.close')}
      </button>
      {#if isElsewhere}<a class="button" href="/c/{first?.id}">{t('timer.last.basket')}</a>{/if}
    </div>
  {/if}
</dialog>

<style>
  section :global(.note) {
    margin: 0;
    padding-inline: var(--gutter);
    border-radius: 0;
  }
  .bar,
  h2 {
    outline: none;
  }
  h2 {
    font-size: min(var(--t-xl), 9vw, 9vh);
  }
  .bar {
    --focus: #faf0ee;
    background: light-dark(#21141a, #3a2b32);
    color: #faf0ee;
    font-size: var(--t-s);
  }
  .wrap {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s2);
    min-block-size: 2.75rem;
  }
  section .button {
    margin-inline-start: auto;
    outline-offset: -3px;
  }
  @media (min-height: 30rem) {
    section {
      position: sticky;
      inset-block-start: 0;
      z-index: 2;
    }
    /* A focused field must not end up under the notice. */
    @supports selector(:has(a)) {
      :global(html:has([data-lapsed])) {
        scroll-padding-block-start: 9rem;
      }
    }
  }
  @media (min-width: 62rem) {
    section .button {
      margin-inline-start: var(--s4);
    }
  }
</style>
