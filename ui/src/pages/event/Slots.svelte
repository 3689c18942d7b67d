<!-- Timed entry: first the day, then the time. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { now } from '../../api/now.svelte';
  import { day, time } from '../../i18n/format';
  import { say } from '../../i18n/words.svelte';
  import Exact from '../../parts/Exact.svelte';
  import ProblemBox from '../../parts/ProblemBox.svelte';
  import { zone } from '../../show/sale';
  import { dayLines, type Picked, SlotPicker } from '../../show/slot-picker';
  import { leftIn, pathOf, sells, type Week } from '../../show/slots';
  import '../../show/slots.css';

  let { event, week, wantedDay }: { event: string; week: Week; wantedDay?: string } = $props();
  // svelte-ignore state_referenced_locally
  const picker = new SlotPicker(event, week, (to) => (picked = to));
  let picked: Picked = $state.raw(picker.state);
  const earlier = $derived(picker.before(picked));
  const slots = $derived(picked.days.find(([one]) => one === picked.day)?.[1] ?? []);
  onMount(() => {
    if (wantedDay) void picker.choose(wantedDay);
  });
</script>

<h2>{say('slots.title')}</h2>
<div class="slot-picker">
  <div class="slot-days" role="group" aria-label={say('showtimes')}>
    {#if earlier}
      <button class="chip" type="button" onclick={() => picker.choose(earlier)}>{say('slots.earlier')}</button>
    {/if}
    {#each picked.days as [one] (one)}
      <button class="chip" type="button" aria-pressed={one === picked.day} onclick={() => picker.choose(one)}>
        {#each dayLines(one) as line (line)}<span>{line}</span>{/each}
      </button>
    {/each}
    {#if picked.next}
      <button class="chip" type="button" onclick={() => picker.choose(picked.next ?? '')}>{say('slots.later')}</button>
    {/if}
  </div>
  {#if week.next}
    <label class="field">
      <span>{say('slots.date')}</span>
      <input type="date" min={picker.firstDay} onchange={(e) => picker.choose(e.currentTarget.value)} />
    </label>
  {/if}
  {#if picked.problem}<ProblemBox problem={picked.problem} />{/if}
  <h3 aria-live="polite">{day(picked.day, 'UTC')}</h3>
  {#if !slots.length}<p role="status">{say('slots.none')}</p>{/if}
  <div class="slots">
    {#each slots as slot (slot.id)}
      <a class="slot" class:bookable={sells(slot, now())} href={pathOf(slot, now())}>
        <strong><Exact text={time(slot.starts_at, zone(slot))} /></strong>
        <span class="small">{leftIn(slot, now())}</span>
      </a>
    {/each}
  </div>
</div>
