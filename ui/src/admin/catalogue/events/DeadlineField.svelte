<!-- A time before the performance, entered in days, hours or minutes. -->
<script lang="ts">
  import { t } from 'texts:admin-event';

  let { minutes, onchange }: { minutes: number; onchange: (minutes: number) => void } = $props();
  const UNITS = [
    ['days', 1440],
    ['hours', 60],
    ['minutes', 1],
  ] as const;
  const MINUTES_MAX = 1_000_000;
  let chosen: number | undefined = $state();
  /** The unit that somebody chose, or the largest in which it is a whole number. */
  const unit = $derived(
    chosen && minutes % chosen === 0 ? chosen : (UNITS.find(([, one]) => minutes % one === 0)?.[1] ?? 1),
  );

  function set(count: number, newUnit: number): void {
    chosen = newUnit;
    onchange(Math.min(Math.max(Math.round(count) || 0, 0) * newUnit, MINUTES_MAX));
  }
</script>

<div>
  <input
    class="input"
    type="number"
    min="0"
    step="1"
    inputmode="numeric"
    aria-label={t('event.refunds.until')}
    value={minutes / unit}
    onchange={(event) => set(event.currentTarget.valueAsNumber, unit)}
  />
  <select
    class="input"
    aria-label={t('event.refunds.unit')}
    value={unit}
    onchange={(event) => set(minutes / unit, Number(event.currentTarget.value))}
  >
    {#each UNITS as [name, one] (one)}<option value={one}>{t(`event.refunds.${name}`)}</option>{/each}
  </select>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: 5.5rem minmax(0, 1fr);
    gap: var(--s2);
    margin-block: var(--s1);
  }
</style>
