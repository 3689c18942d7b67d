<!-- Asks about tickets for a date that the buyer has already: in the basket, from the widget, or in an unpaid order. -->
<script lang="ts">
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import type { BasketContents, Line } from './contents.svelte';
  import { keepBeside, keptBeside } from './kept-beside';
  import { cancelUnpaid, unpaidItems } from './store.svelte';
  import { t } from 'texts:basket';

  let { contents, lines }: { contents: BasketContents; lines: Line[] } = $props();
  const work = new Work();
  let kept = $state(keptBeside());
  const lineFor = (showtime: string) => lines.find(({ item }) => item.showtime === showtime);
  /** Ids sort by time. */
  const hasLater = (line: Line) =>
    lines.some(({ item }) => item.showtime === line.item.showtime && item.hold > line.item.hold);
  const earlier = $derived(lines.find((line) => hasLater(line) && !kept.includes(line.hold.id)));
  const unpaid = $derived(unpaidItems().find(({ showtime, order = '' }) => lineFor(showtime) && !kept.includes(order)));
  const line = $derived(earlier ?? (unpaid && lineFor(unpaid.showtime)));

  function keepBoth(): void {
    keepBeside(earlier?.hold.id ?? unpaid?.order ?? '');
    kept = keptBeside();
  }
  const dropEarlier = () =>
    work.do(async () => void (await (earlier ? contents.remove(earlier) : cancelUnpaid(unpaid))));
</script>

{#if line}
  {const kind = $derived(earlier ? 'held' : 'unpaid')}
  <div class="note warn" role="alert">
    <h2>{t(`basket.twice.${kind}`, { title: line.title, when: line.when })}</h2>
    <p class="row">
      <button class="button small" type="button" disabled={work.busy} onclick={dropEarlier}>
        {t(`basket.twice.${kind}.drop`)}
      </button>
      <button class="button small" type="button" onclick={keepBoth}>{t('basket.twice.keep')}</button>
    </p>
  </div>
  {#if work.problem}<ProblemBox problem={work.problem} />{/if}
{/if}
