<!-- Hands out extras against a ticket: by camera, by a scanner that types, or by its number or booking reference. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import '$admin/door/scanning/verdict.css';
  import type { Schemas } from '$lib/api/client';
  import { time } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Camera from '$admin/door/scanning/Camera.svelte';
  import { oncePerSighting } from '$admin/door/scanning/repeat-scans';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { american } from '$admin/door/scanning/scanned';
  import { allowSound, signal } from '$admin/door/scanning/signal';
  import { collect, collectScanned, named, type Scan } from './collect-extras';
  import { t } from 'texts:admin+admin-front-of-house';

  type Props = { showtime: string; zone: string; parties: Schemas['PartyWithExtras'][]; onchange: () => void };
  let { showtime, zone, parties, onchange }: Props = $props();
  const work = new Work();
  let last: Scan | undefined = $state.raw();
  let code = $state('');
  let keys = '';
  let hasCamera = $state(false);
  let field: HTMLInputElement | undefined = $state();

  const tone = $derived.by(() => {
    if (work.problem) return 'refused';
    if (!last || last.verdict === 'undone') return 'none';
    return last.verdict === 'collected' ? 'ok' : last.verdict === 'nothing_ordered' ? 'ask' : 'no';
  });
  const earlier = $derived(last?.others.filter(({ collected_at }) => collected_at) ?? []);
  const timeOf = ({ collected_at }: Schemas['ExtraToCollect']) => time(collected_at ?? '', zone);
  const times = $derived([...new Set(earlier.map(timeOf))]);
  const sameTime = $derived(last?.verdict === 'already_collected' && times.length === 1 ? times[0] : undefined);
  const nameOf = ({ quantity, name }: Schemas['ExtraToCollect']) => `${quantity} × ${name}`;
  const headingOf = (verdict: string) =>
    sayIf(`interval.verdict.${verdict}`) ?? sayIf(`verdict.${verdict}`) ?? t('verdict.void');

  /** A hand scanner's Enter must not press a button. On a phone the keyboard would cover the verdict. */
  function focus(): void {
    if (matchMedia('(pointer: fine)').matches) field?.focus({ preventScroll: true });
  }
  onMount(focus);

  // A scanner may type the next code before the answer has come, or the same one twice.
  let queue = Promise.resolve();
  let waiting = '';
  function scan(text: string, pressed = ''): void {
    if (text === waiting) return;
    waiting = text;
    queue = queue.then(async () => {
      await work.do(async () => (last = await collectScanned(showtime, text, pressed, parties)));
      if (text === waiting) waiting = '';
      signal(tone === 'ok');
      onchange();
    });
  }
  const seen = oncePerSighting(() => work.busy, scan);

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    allowSound();
    if (code.trim()) scan(code, keys);
    code = keys = '';
    focus();
  }
  async function undo({ ticket, lines }: Scan): Promise<void> {
    focus();
    await work.do(async () => {
      last = { ...(await collect(showtime, { ...ticket, lines: named(lines), undo: true })), ticket };
    });
    onchange();
  }
  function startCamera(): void {
    allowSound();
    hasCamera = true;
  }
</script>

<div>
  <div class={['verdict', { old: work.busy }]} data-verdict={tone} role="status" aria-live="assertive">
    {#if work.problem}
      <span class="form" aria-hidden="true">!</span>
      <div><strong>{t('verdict.not.asked')}</strong></div>
    {:else if last}
      {#if tone !== 'none'}
        <span class="form" aria-hidden="true">{tone === 'ok' ? '✓' : tone === 'ask' ? '–' : '✕'}</span>
      {/if}
      <div>
        <strong>
          {#if sameTime}<Filled text={t('interval.already')} time={sameTime} />{:else}{headingOf(last.verdict)}{/if}
        </strong>
        {#each last.lines as line (`${line.order}/${line.line}`)}
          <span class={tone === 'ok' ? 'type' : 'seat'} translate="no">{nameOf(line)}</span>
        {/each}
        {#each earlier as line (`${line.order}/${line.line}`)}
          <span class={{ seat: tone === 'no' }}>
            {#if sameTime}{nameOf(line)}{:else}<Filled
                text={t('interval.earlier')}
                line={nameOf(line)}
                time={timeOf(line)}
              />{/if}
          </span>
        {/each}
      </div>
    {:else}<div><strong>{t('interval.ready')}</strong></div>{/if}
  </div>
  <div class="stack">
    {#if work.problem}<Refusal problem={work.problem} />{/if}
    {#if last?.verdict === 'collected' && !work.problem}
      {const done = $derived(last)}
      <button class="button wide" type="button" disabled={work.busy} onclick={() => undo(done)}>
        {t('interval.undo')}
      </button>
    {/if}
    <form onsubmit={submit}>
      <label class="field">
        <span>{t('door.code')}</span>
        <input
          autocomplete="off"
          autocapitalize="none"
          spellcheck="false"
          enterkeyhint="go"
          bind:this={field}
          bind:value={code}
          onkeydown={(event) => (keys += american(event))}
          oninput={() => code || (keys = '')}
        />
      </label>
      <button class="button">{t('interval.hand_out')}</button>
    </form>
    {#if hasCamera}<Camera oncode={seen} onend={() => (hasCamera = false)} />
    {:else}<button class="button main big wide" type="button" onclick={startCamera}>{t('camera.start')}</button>{/if}
    <p class="small dim">{t('interval.scan.hint')}</p>
  </div>
</div>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s2);
    align-items: end;
  }
  .wide {
    inline-size: 100%;
  }
</style>
