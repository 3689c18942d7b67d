<!-- The credits of a statement, each with what importing it would do. Those that need attention come first. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import DataTable from '$admin/kit/DataTable.svelte';
  import BankCreditDoubtText from './BankCreditDoubtText.svelte';
  import { signedAmount, totals } from './credit-lists';
  import BankCreditMatchReason from './BankCreditMatchReason.svelte';
  import BankCreditVerdictText from './BankCreditVerdictText.svelte';
  import { namesInvoice } from './credits';
  import { TONES } from './state-colours';
  import { t } from 'texts:admin-bank';

  /** `total` counts the file's credits, of which a preview lists only so many. */
  let { lines, total }: { lines: Schemas['BankPreviewLine'][]; total: number } = $props();
  const SHOWN_AT_FIRST = 20;
  let showsAll = $state(false);
  const shown = $derived(showsAll ? lines : lines.slice(0, SHOWN_AT_FIRST));
</script>

<div class="card">
  <DataTable
    columns={[
      t('bank.preview.line'),
      t('bank.booked'),
      { name: t('bank.amount'), class: 'n' },
      t('bank.payer'),
      t('bank.preview.outcome'),
    ]}
    rows={shown}
  >
    {#snippet row(line)}
      {const doubt = $derived(line.outcome === 'unmatched' || line.outcome === 'uncertain' ? line.doubt : undefined)}
      <tr data-outcome={line.outcome}>
        <td class="dim nowrap" data-name={t('bank.preview.line')}>{line.line}</td>
        <td class="nowrap"><Exact text={calendarDay(line.booked)} /></td>
        <td class="n strong"><Exact text={money(signedAmount(line))} /></td>
        <th scope="row" class="whole">
          <Exact text={line.payer} /><span class="small dim text"><Exact text={line.text} /></span>
        </th>
        <td class="whole">
          <span class="tag {TONES[line.outcome] ?? ''}">
            {#if doubt}{t(`bank.doubt.${doubt}`)}
            {:else if line.outcome === 'unmatched' && namesInvoice(line)}{t('bank.is.to_assign')}
            {:else}{t(`bank.will.${line.outcome}`)}{/if}
          </span>
          {line.orders
            .map(({ booking_reference: reference, buyer }) => (buyer ? t('bank.order.of', { name: buyer }) : reference))
            .join(', ')}
          {#if doubt}<span class="small dim text"><BankCreditDoubtText {line} /></span>{/if}
          <span class="small dim text"><BankCreditVerdictText {line} /></span>
          {#each line.suggestions ?? [] as suggestion (suggestion.order)}<BankCreditMatchReason {suggestion} />{/each}
        </td>
      </tr>
    {/snippet}
  </DataTable>
  <footer class="row">
    {#if lines.length === total}<strong>
        <Filled text={t('bank.preview.total')} amount={totals(lines)} />
      </strong>{/if}
    {#if shown.length < total}<span class="dim">{t('bank.preview.shown', { shown: shown.length, total })}</span>{/if}
    {#if shown.length < lines.length}
      <button class="button" type="button" onclick={() => (showsAll = true)}>{t('bank.preview.rest')}</button>
    {/if}
  </footer>
</div>

<style>
  .nowrap {
    white-space: nowrap;
  }
  .text {
    display: block;
    font-weight: 400;
  }
</style>
