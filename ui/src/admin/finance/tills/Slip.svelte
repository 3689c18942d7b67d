<!-- The closing report, or its draft, as it is printed: on A4 or on an 80 mm roll. The choice of paper is remembered on this device. -->
<script lang="ts">
  import { device } from '$lib/api/storage';
  import { organizationName } from '$admin/shared/books/organization';
  import '$admin/finance/books/print.css';
  import Sums from '$admin/finance/books/Sums.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { printer } from '$admin/shared/printing/printer.svelte';
  import { type Draft, reportBlocks } from './lines';
  import type { Till } from './till';
  import { word } from 'texts:admin-till';

  let { till, closing }: { till: Till; closing: Draft } = $props();
  const PAPER = 'usher.till-paper';
  const PAPERS = ['roll', 'a4'] as const;

  let paper = $state(PAPERS.find((one) => one === (device.get(PAPER) ?? printer().paper)) ?? 'a4');
  const final = $derived(till.closing);

  function choose(chosen: typeof paper): void {
    paper = chosen;
    device.set(PAPER, chosen);
  }
</script>

<section class="card" aria-labelledby="till-report">
  <header class="no-print">
    <h2 id="till-report">{word(final ? 'till.report' : 'till.draft')}</h2>
    <span class="either push" role="group" aria-label={word('till.paper')}>
      {#each PAPERS as one (one)}<button type="button" aria-pressed={paper === one} onclick={() => choose(one)}>{word(`till.paper.${one}`)}</button>{/each}
    </span>
  </header>
  <div class="tray">
    <article class="for-paper {paper}" data-closing-report>
      <div>
        <h3>{organizationName()}</h3>
        <p class="strong">{till.desk} · {final ? word('till.report.number', { number: final.full_number }) : word('till.draft.mark')}</p>
        <p>{till.clerk}</p>
        <p>{word('till.opened.at', { when: dateTime(till.opened_at) })}</p>
        {#if final}<p>{word('till.closed.at', { when: dateTime(final.at), name: final.by })}</p>{/if}
      </div>
      {#each reportBlocks(till, closing) as lines, i (i)}<div><Sums {lines} />{#if lines.some(({ name }) => name === word('till.takings'))}<p class="remark">{word('till.takings.note')}</p>{/if}</div>{/each}
      {#if closing.reason}<div><p>{word('till.reason')}: {closing.reason}</p></div>{/if}
      {#if closing.card_reason}<div><p>{word('till.card_reason')}: {closing.card_reason}</p></div>{/if}
      <div>
        {#if final}<p>{word('till.index', { index: String(final.index) })}</p>{/if}
        <p class="signature">{word('till.signature')}</p>
      </div>
    </article>
  </div>
</section>

<style>
  article { margin-inline: auto; background: #fff; color: #000; }
  article > div { padding-block: 0.8em; break-inside: avoid; }
  article > div + div { border-block-start: 1px dashed #777; }
  p { margin: 0; }
  .remark { margin-block-start: 0.4em; font-size: 0.9em; }
  h3 { font: inherit; font-size: 1.15em; font-weight: 700; }
  .roll { font: 0.75rem/1.4 ui-monospace, monospace; }
  .signature { margin-block-start: 3.5em; border-block-start: 1px solid; }
  @media screen {
    .tray { padding: var(--s4); background: var(--soft); }
    article { max-inline-size: 36rem; padding: var(--s2) var(--s4); box-shadow: 0 1px 4px #0003; }
    .roll { max-inline-size: 80mm; }
  }
  @page closing-a4 { size: A4; margin: 18mm 30mm; }
  @page closing-roll { size: 80mm 297mm; margin: 4mm; }
  @media print {
    :global(:root:has([data-closing-report].a4)) { page: closing-a4; }
    :global(:root:has([data-closing-report].roll)) { page: closing-roll; }
    :global(main:has([data-closing-report]) > .head) { display: none; }
    section { border: 0; }
    .a4 { font-size: 10pt; line-height: 1.3; }
    .roll { max-inline-size: 72mm; font-size: 8.5pt; }
  }
</style>
