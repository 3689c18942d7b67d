<!-- How long reservations are kept, and what that means for each of their performances. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import { dayShort, list, time } from '$lib/i18n/format';
  import { type Dated, type Deadline, endOf, isAhead } from './deadline';
  import { t } from 'texts:admin-reservations';

  /** A fixed time is in `zone`. */
  let { deadline = $bindable(), dates, zone }: { deadline: Deadline; dates: Dated[]; zone: string } = $props();
  const isValid = $derived(isAhead(deadline, dates, zone, now()));
  const ends = $derived(
    dates.map((date) => {
      const end = endOf(deadline, date.startsAt, zone);
      return `${dayShort(end, date.zone)}, ${time(end, date.zone)}`;
    }),
  );
</script>

<div class="fields">
  <label class="field">
    <span>{t('reserve.keep')}</span>
    <select bind:value={deadline.by}>
      <option value="start">{t('reserve.keep.start')}</option>
      <option value="date">{t('reserve.keep.date')}</option>
    </select>
  </label>
  {#if deadline.by === 'start'}
    <label class="field">
      <span>{t('reserve.minutes')}</span>
      <input type="number" required min="0" step="1" bind:value={deadline.minutes} />
    </label>
  {:else}
    <label class="field">
      <span>{t('reserve.date')}</span>
      <input type="datetime-local" required bind:value={deadline.wall} />
    </label>
  {/if}
</div>
<p class={isValid ? 'dim' : 'bad'} role="status">
  {isValid ? t('reserve.ends', { when: list([...new Set(ends)]) }) : t('reserve.past')}
</p>
