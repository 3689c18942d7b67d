<!-- The basket's one timer, which shows the earliest deadline, and the warning shortly before it. -->
<script lang="ts">
  import { minutes } from '../api/clock';
  import { lasting } from '../i18n/format';
  import Exact from '../parts/Exact.svelte';
  import Filled from '../parts/Filled.svelte';
  import type { BasketContents, Line } from './contents.svelte';
  import Lapsed from './Lapsed.svelte';
  import { tell } from './words';

  let { contents, lapsed }: { contents: BasketContents; lapsed: Line[] } = $props();
  const WARN_MS = 120_000;
  const TICK_MS = 250;
  const ASK_AGAIN_MS = 2_000;
  /** Screen readers are told when this many seconds are left. */
  const ANNOUNCED_S = [300, 120, 60, 30];

  const deadline = ({ hold }: Line) => Date.parse(hold.expires_at);
  const [first] = $derived(contents.lines.filter((line) => line.isActive).sort((a, b) => deadline(a) - deadline(b)));
  const canExtend = $derived(!!first?.hold.extensions_left);
  let left = $state(0);
  let announcement = $state('');
  let dialog: HTMLDialogElement | undefined = $state();
  let [announced, hasWarned, askedAt] = [0, false, -Infinity];
  let announcedFor: string | undefined;

  const timeLeft = () => (first ? contents.clock.until(first.hold.expires_at) : 0);
  function tick(): void {
    const ms = (left = timeLeft());
    const seconds = Math.ceil(ms / 1000);
    // The deadline is a later one now, so what was announced is no longer true.
    if (announced && first?.hold.expires_at !== announcedFor) [announced, announcement] = [0, ''];
    announcedFor = first?.hold.expires_at;
    const mark = ANNOUNCED_S.find((at) => seconds <= at && seconds > at - 10);
    if (mark && mark !== announced) [announced, announcement] = [mark, tell('timer.left', { time: lasting(mark) })];
    if (ms > WARN_MS) hasWarned = false;
    else if (ms && canExtend && !hasWarned && !contents.isChanging) {
      hasWarned = true;
      dialog?.showModal();
    }
    if (ms || performance.now() - askedAt < ASK_AGAIN_MS) return;
    // The cluster's clock decides, so it is asked before the page says that time is up.
    [askedAt, hasWarned] = [performance.now(), false];
    dialog?.close();
    void contents.load();
  }
  $effect(() => {
    tick();
    const timer = setInterval(tick, TICK_MS);
    return () => clearInterval(timer);
  });

  async function extend(): Promise<void> {
    dialog?.close();
    const before = first?.hold.expires_at;
    await contents.extend();
    tick();
    if (first && first.hold.expires_at !== before) announcement = tell('timer.extended', { time: minutes(timeLeft()) });
  }
</script>

<section aria-label={tell('timer')}>
  <div class="bar">
    <div class="wrap">
      <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
        <circle cx="12" cy="12" r="9" /><path d="M12 7v5l3 2" />
      </svg>
      {tell('timer.held')}
      <span class="timer" role="timer"><Exact text={minutes(left)} /></span>
      {#if canExtend}<button class="button quiet small" type="button" onclick={extend}>
          {tell('timer.more')}
        </button>{/if}
    </div>
  </div>
  <Lapsed lines={lapsed} />
  <p class="vh" role="status" data-said>{announcement}</p>
</section>
<dialog class="sheet" bind:this={dialog} aria-labelledby="warn-title">
  <h2 id="warn-title"><Filled text={tell('timer.warn')} time={minutes(left)} /></h2>
  <p>{tell('timer.warn.more')}</p>
  <button class="button main" type="button" onclick={extend}>{tell('timer.warn.keep')}</button>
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
