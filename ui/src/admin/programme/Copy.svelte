<!-- Copies dates of any number of events to later weeks: a run that is extended, or next year's season. -->
<script lang="ts">
  import { date as shown } from '../../i18n/format';
  import Confirm from '../Confirm.svelte';
  import { startAfter } from '../dates/patches';
  import type { Listed } from '../programme';
  import { word } from './words';

  type Props = { weeks: number; dates: Listed[]; onyes: (dates: Listed[], days: number) => void; onno: () => void };
  let { weeks = $bindable(), dates, onyes, onno }: Props = $props();
  const MAX_WEEKS = 520;
  const ready = $derived(Number.isInteger(weeks) && weeks >= 1 && weeks <= MAX_WEEKS);
  const newStart = (date: Listed) => shown(startAfter(date, weeks * 7), date.zone ?? 'UTC', { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric', hour: 'numeric', minute: '2-digit' });
</script>

<Confirm title={word('programme.ask.copy')} does={word('programme.yes.copy', { n: dates.length })} {ready} onyes={() => onyes(dates, weeks * 7)} {onno}>
  <label class="field"><span>{word('programme.copy.weeks')}</span><input type="number" min="1" max={MAX_WEEKS} required bind:value={weeks} /><span class="hint">{word('programme.copy.weeks.hint')}</span></label>
  <p>{word('programme.copy.more')}</p>
  {#if ready}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex: a long list must scroll by keyboard -->
    <ul class="plain small" role="list" tabindex="0" aria-label={word('programme.dates')}>
      {#each dates as date (date.id)}<li><strong translate="no">{newStart(date)}</strong> {date.title}</li>{/each}
    </ul>
  {/if}
</Confirm>

<style>
  ul { max-block-size: 12rem; overflow-y: auto; }
  li { padding-block: 3px; }
</style>
