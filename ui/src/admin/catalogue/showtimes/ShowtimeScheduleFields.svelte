<!-- The days and times of new performances: ticked days, a run whose times each have their weekdays, or time slots. -->
<script lang="ts">
  import { date } from '$lib/i18n/format';
  import ShowtimeDayPicker from './ShowtimeDayPicker.svelte';
  import { type Weekday, WEEKDAYS } from './schedule-rules';
  import type { Form } from './series';
  import { t } from 'texts:admin-dates';

  let { form = $bindable(), from }: { form: Form; from: string } = $props();
  const RULES_MAX = 24;
  const dayName = (nth: number, weekday: 'short' | 'long') => date(`2024-01-0${nth + 1}T12:00:00Z`, 'UTC', { weekday });
  // The second time of a run is usually a Saturday matinee.
  const addTime = () =>
    form.rules.push(form.rules.length === 1 ? { time: '14:30', days: ['sat'] } : { time: '', days: [] });
</script>

{#snippet weekdays(rule: { days: Weekday[] }, time = '')}
  <div class="field" role="group" aria-label="{t('dates.days')} {time}">
    <span>{t(rule.days.length ? 'dates.days' : 'dates.days.all')}</span>
    <span class="either">
      {#each WEEKDAYS as day, nth (day)}
        {const isOn = $derived(rule.days.includes(day))}
        <button
          type="button"
          aria-pressed={isOn}
          title={dayName(nth, 'long')}
          onclick={() => (rule.days = isOn ? rule.days.filter((one) => one !== day) : [...rule.days, day])}
        >
          {dayName(nth, 'short')}
        </button>
      {/each}
    </span>
  </div>
{/snippet}

{#if form.how === 'days'}
  <ShowtimeDayPicker bind:days={form.days} {from} />
{:else}
  <div class="line">
    <label class="field"><span>{t('dates.from')}</span> <input type="date" bind:value={form.day} /></label>
    <label class="field">
      <span>{t('dates.until')}</span> <input type="date" min={form.day} bind:value={form.until} />
    </label>
  </div>
{/if}
{#if form.how === 'slots'}
  <div class="line">
    <label class="field">
      <span>{t('dates.slots.every')}</span>
      <input type="number" min="5" max="720" required bind:value={form.slots.every} />
    </label>
    <label class="field">
      <span>{t('dates.slots.first')}</span> <input type="time" required bind:value={form.slots.first} />
    </label>
    <label class="field">
      <span>{t('dates.slots.last')}</span> <input type="time" required bind:value={form.slots.last} />
    </label>
    {@render weekdays(form.slots)}
  </div>
  {#if form.slots.last && form.slots.last < form.slots.first}
    <p class="small dim" role="status">{t('dates.slots.overnight')}</p>
  {/if}
{:else}
  {#each form.rules as rule, nth (nth)}
    <div class="line">
      <label class="field">
        <span>{nth ? t('dates.at.nth', { nth: nth + 1 }) : t('dates.at')}</span>
        <input type="time" bind:value={rule.time} />
      </label>
      {#if form.how === 'run'}{@render weekdays(rule, rule.time)}{/if}
    </div>
  {/each}
  <div class="row">
    <button class="button" type="button" disabled={form.rules.length >= RULES_MAX} onclick={addTime}>
      {t('dates.at.more')}
    </button>
    {#if form.rules.length > 1}
      <button class="button quiet" type="button" onclick={() => form.rules.pop()}>{t('dates.at.less')}</button>
    {/if}
  </div>
{/if}

<style>
  .line {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s3);
    align-items: end;
  }
  .either > button {
    padding-inline: var(--s2);
  }
</style>
