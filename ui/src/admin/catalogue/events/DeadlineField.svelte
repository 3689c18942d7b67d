<!-- A time before the performance, or after its start if `minutes` is negative, entered in days, hours or minutes. -->
<script lang="ts">
  import { t } from 'texts:admin-event';

  type Props = { minutes: number; label?: string; mayBeAfter?: boolean; onchange: (minutes: number) => void };
  let { minutes, label, mayBeAfter, onchange }: Props = $props();
  const UNITS = [
    ['days', 1440],
    ['hours', 60],
    ['minutes', 1],
    ['hours.after', -60],
    ['minutes.after', -1],
  ] as const;
  const MINUTES_MAX = 1_000_000;
  let chosen: number | undefined = $state();
  /** The unit that somebody chose, or the largest in which it is a whole number. "0 days" would not say when. */
  const unit = $derived(
    [chosen ?? (minutes ? 0 : 1), ...UNITS.map(([, one]) => one)].find(
      (one) => one && minutes % one === 0 && minutes / one >= 0,
    ) ?? 1,
  );

  function set(count: number, newUnit: number): void {
    chosen = newUnit;
    const size = Math.min(Math.max(Math.round(count) || 0, 0) * Math.abs(newUnit), MINUTES_MAX);
    onchange(newUnit < 0 ? 0 - size : size);
  }
</script>

<div>
  <input
    class="input"
    type="number"
    min="0"
    step="1"
    inputmode="numeric"
    aria-label={label ?? t('event.refunds.until')}
    value={minutes / unit}
    onchange={(event) => set(event.currentTarget.valueAsNumber, unit)}
  />
  <select
    class="input"
    aria-label={t('event.refunds.unit')}
    value={unit}
    onchange={(event) => set(minutes / unit, Number(event.currentTarget.value))}
  >
    {#each UNITS.filter(([, one]) => mayBeAfter || one > 0) as [name, one] (one)}<option value={one}>
        {t(`event.refunds.${name}`)}
      </option>{/each}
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
