<!-- Timed entry: first the day, then the time. -->
<script lang="ts">
  import { onDestroy, type Snippet, untrack } from 'svelte';
  import { day } from '$lib/i18n/format';
  import { t } from 'texts:base';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { partsOf } from '$domain/showtimes/night-slots';
  import { dayLines, hasEarlier, type Picked, SlotPicker } from '$domain/showtimes/slot-picker';
  import { type Days, type Slot, WEEK } from '$domain/showtimes/slots';
  import '$domain/showtimes/slots.css';

  type Props = {
    event: string;
    loaded: Days;
    onday: (day: string) => void;
    /** Is given a day's slots once they have loaded. */
    onslots?: (slots: Slot[]) => void;
    tile: Snippet<[slot: Slot, shownDay: string]>;
  };
  let { event, loaded, onday, onslots, tile }: Props = $props();
  let isShown = true;
  const picker = untrack(() => new SlotPicker(event, loaded, show));
  let picked: Picked = $state.raw(picker.state);
  onDestroy(() => (isShown = false));

  function show(state: Picked): void {
    if (!isShown) return;
    if (state.day !== picked.day) onday(state.day);
    if (state.slots && state.slots !== picked.slots) onslots?.(state.slots);
    picked = state;
  }
</script>

<h2>{t('slots.title')}</h2>
<div class="slot-picker">
  <div class="slot-days" role="group" aria-label={t('showtimes')}>
    {#if hasEarlier(picked)}
      <button class="chip" type="button" onclick={() => picker.showEarlier()}>{t('slots.earlier')}</button>
    {/if}
    {#each picked.days as one (one)}
      <button class="chip" type="button" aria-pressed={one === picked.day} onclick={() => picker.choose(one)}>
        {#each dayLines(one) as line (line)}<span>{line}</span>{/each}
      </button>
    {/each}
    {#if picked.next}
      <button class="chip" type="button" onclick={() => picker.choose(picked.next ?? '')}>{t('slots.later')}</button>
    {:else if picked.isListing}
      <!-- These keep the times from moving under a finger while the days arrive. -->
      {#each { length: WEEK + 1 - picked.days.length }, n (n)}<span class="chip"></span>{/each}
    {/if}
  </div>
  {#if picked.next || picked.isListing || hasEarlier(picked)}
    <label class="field">
      <span>{t('slots.date')}</span>
      <input type="date" min={picked.firstDay} onchange={(e) => picker.choose(e.currentTarget.value)} />
    </label>
  {/if}
  {#if picked.problem}<ProblemBox problem={picked.problem} retry={() => picker.choose(picked.day)} />{/if}
  <h3 aria-live="polite">{day(picked.day, 'UTC')}</h3>
  {#if picked.slots && !picked.slots.length}<p role="status">{t('slots.none')}</p>{/if}
  <div class="slots" aria-busy={!picked.slots && !picked.problem}>
    {#each partsOf(picked.day, picked.slots ?? [], picked.night) as { title, slots } (title)}
      {#if title}<h4>{title}</h4>{/if}
      {#each slots as slot (slot.id)}{@render tile(slot, picked.day)}{/each}
    {/each}
  </div>
</div>
