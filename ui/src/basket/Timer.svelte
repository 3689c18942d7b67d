<!-- The basket's one timer, which shows the earliest deadline, and the warning shortly before it. -->
<script module lang="ts">
  /** A warning that was closed on one page does not come up again on the next. */
  let hasWarned = false;
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import { minutes } from '../api/clock';
  import { lasting } from '../i18n/format';
  import Exact from '../parts/Exact.svelte';
  import Filled from '../parts/Filled.svelte';
  import type { TimedBasket, TimedHold } from './timed';
  import { tell } from 'texts:basket';

  /** `isElsewhere` is for pages other than the basket's own. */
  type Props = { basket: TimedBasket; mayWarn?: boolean; isElsewhere?: boolean; children?: Snippet };
  let { basket, mayWarn = true, isElsewhere = false, children }: Props = $props();
  const WARN_MS = 120_000;
  const TICK_MS = 250;
  const ASK_AGAIN_MS = 2_000;
  /** Screen readers are told when this many seconds are left. */
  const ANNOUNCED_S = [300, 120, 60, 30];

  const deadline = ({ expiresAt }: TimedHold) => Date.parse(expiresAt);
  const [first] = $derived([...basket.timed].sort((a, b) => deadline(a) - deadline(b)));
  const canExtend = $derived(!!first?.canExtend);
  const kind = $derived(basket.timed.some(({ hasSeats }) => hasSeats) ? '' : '.tickets');
  let left = $state(0);
  let announcement = $state('');
  let dialog: HTMLDialogElement | undefined = $state();
  let [announced, askedAt] = [0, -Infinity];
  let announcedFor: string | undefined;

  const timeLeft = () => (first ? basket.clock.until(first.expiresAt) : 0);
  function tick(): void {
    const ms = (left = timeLeft());
    const seconds = Math.ceil(ms / 1000);
    // The deadline is a later one now, so what was announced is no longer true.
    if (announced && first?.expiresAt !== announcedFor) [announced, announcement] = [0, ''];
    announcedFor = first?.expiresAt;
    const mark = ANNOUNCED_S.find((at) => seconds <= at && seconds > at - 10);
    if (mark && mark !== announced) [announced, announcement] = [mark, tell('timer.left', { time: lasting(mark) })];
    if (ms > WARN_MS) {
      hasWarned = false;
      // Another tab may have got more time.
      if (dialog?.open) dialog.close();
    } else if (ms && canExtend && mayWarn && !hasWarned && !basket.isChanging) {
      hasWarned = true;
      dialog?.showModal();
    }
    if (ms || performance.now() - askedAt < ASK_AGAIN_MS) return;
    // The cluster's clock decides, so it is asked before the page says that time is up.
    [askedAt, hasWarned] = [performance.now(), false];
    dialog?.close();
    void basket.load();
  }
  $effect(() => {
    tick();
    const timer = setInterval(tick, TICK_MS);
    return () => clearInterval(timer);
  });

  async function extend(): Promise<void> {
    dialog?.close();
    const before = first?.expiresAt;
    await basket.extend();
    tick();
    if (first && first.expiresAt !== before)
      announcement = tell(`timer.extended${kind}`, { time: minutes(timeLeft()) });
  }
</script>

<section aria-label={tell('timer')}>
  <div class="bar">
    <div class="wrap">
      <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
        <circle cx="12" cy="12" r="9" /><path d="M12 7v5l3 2" />
      </svg>
      {tell(isElsewhere ? 'timer.held.basket' : 'timer.held')}
      <span class="timer" role="timer"><Exact text={minutes(left)} /></span>
      {#if canExtend}<button class="button quiet small" type="button" onclick={extend}>
          {tell('timer.more')}
        </button>{/if}
    </div>
  </div>
  {@render children?.()}
  <p class="vh" role="status" data-said>{announcement}</p>
</section>
<dialog class="sheet" bind:this={dialog} aria-labelledby="warn-title">
  <h2 id="warn-title"><Filled text={tell('timer.warn')} time={minutes(left)} /></h2>
  <p>{tell(`timer.warn.more${kind}`)}</p>
  <button class="button main" type="button" onclick={extend}>{tell(`timer.warn.keep${kind}`)}</button>
</dialog>

<style>
  section :global(.note) {
    margin: 0;
    padding-inline: var(--gutter);
    border-radius: 0;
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
