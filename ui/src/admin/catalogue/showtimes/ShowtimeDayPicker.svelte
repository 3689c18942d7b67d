<!-- Two months in which days are ticked. The arrow keys move between the days, and Page Up and Down between months. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { date } from '$lib/i18n/format';
  import { weeksBegin, weeksOf } from '$lib/components/weeks';
  import { addDays } from '$admin/kit/time/wall';
  import { t } from 'texts:admin-dates';

  /** It opens at the first ticked day, or else at `from`. */
  let { days = $bindable(), from }: { days: string[]; from: string } = $props();
  const STEPS: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -7, ArrowDown: 7 };
  const PAGES: Record<string, number> = { PageUp: -1, PageDown: 1 };
  const begins = weeksBegin();
  const monthAfter = (month: string, n: number) => addDays(`${month}-15`, n * 30).slice(0, 7);
  const named = (day: string, style: Intl.DateTimeFormatOptions) => date(`${day}T12:00:00Z`, 'UTC', style);
  // This day was a Sunday.
  const weekdays = Array.from({ length: 7 }, (_, n) => addDays('2023-12-31', begins + n));

  let root: HTMLElement | undefined = $state();
  /** The one day that the Tab key stops at. */
  let current = $state(untrack(() => days[0] ?? from));
  let first = $state(untrack(() => current.slice(0, 7)));
  const months = $derived([first, monthAfter(first, 1)]);

  function turn(by: number): void {
    first = monthAfter(first, by);
    current = `${monthAfter(current.slice(0, 7), by)}-01`;
  }
  async function onkeydown(event: KeyboardEvent): Promise<void> {
    const [step, pages] = [STEPS[event.key], PAGES[event.key]];
    if (pages) turn(pages);
    else if (step) {
      current = addDays(current, step);
      if (!months.includes(current.slice(0, 7))) first = monthAfter(first, Math.sign(step));
    } else return;
    event.preventDefault();
    await tick();
    root?.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
  }
  function toggle(day: string): void {
    days = days.includes(day) ? days.filter((one) => one !== day) : [...days, day].sort();
  }
</script>

<div class="months" role="group" aria-label={t('dates.calendar')} bind:this={root}>
  <button class="button" type="button" aria-label={t('month.before')} onclick={() => turn(-1)}>←</button>
  <div class="both">
    {#each months as month (month)}
      <table>
        <caption>{named(`${month}-15`, { month: 'long', year: 'numeric' })}</caption>
        <thead>
          <tr>
            {#each weekdays as day (day)}<th scope="col">{named(day, { weekday: 'short' })}</th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each weeksOf(month, begins) as week, row (row)}
            <tr>
              {#each week as nth, column (column)}
                {const day = $derived(`${month}-${String(nth).padStart(2, '0')}`)}
                <td>
                  {#if nth}
                    <button
                      type="button"
                      data-day={day}
                      tabindex={day === current ? 0 : -1}
                      aria-label={named(day, { dateStyle: 'full' })}
                      aria-pressed={days.includes(day)}
                      onclick={() => toggle(day)}
                      onfocus={() => (current = day)}
                      {onkeydown}
                    >
                      {nth}
                    </button>
                  {/if}
                </td>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    {/each}
  </div>
  <button class="button" type="button" aria-label={t('month.after')} onclick={() => turn(1)}>→</button>
</div>

<style>
  .months {
    position: relative;
    max-inline-size: 42rem;
  }
  .months > .button {
    position: absolute;
    inset-block-start: 0;
  }
  .months > .button:last-child {
    inset-inline-end: 0;
  }
  .both {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 17rem), 1fr));
    gap: var(--s3) var(--s5);
    align-items: start;
  }
  table {
    inline-size: 100%;
    table-layout: fixed;
  }
  caption {
    font-weight: 600;
    line-height: var(--control);
    text-align: center;
  }
  th,
  td {
    padding: 1px;
    border: 0;
    text-align: center;
  }
  th {
    color: var(--ink-2);
    font-size: var(--t-xs);
    font-weight: 550;
  }
  td button {
    inline-size: 100%;
    min-block-size: var(--control);
    padding: 0;
    border: 1px solid var(--hair);
    border-radius: var(--r-control);
    background: none;
    cursor: pointer;
  }
  td [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 650;
  }
  @media (forced-colors: active) {
    td [aria-pressed='true'] {
      border-width: 3px;
    }
  }
</style>
