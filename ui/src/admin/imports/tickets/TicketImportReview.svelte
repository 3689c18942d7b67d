<!-- Everything in the file that is not imported as it stands, and the questions that staff have to answer first. -->
<script lang="ts">
  import UnusedColumnsNotice from '$admin/imports/lists/UnusedColumnsNotice.svelte';
  import LineNumberList from './LineNumberList.svelte';
  import NameColumnQuestion from './NameColumnQuestion.svelte';
  import type { Moving } from './ticket-import.svelte';
  import TicketImportQuestion from './TicketImportQuestion.svelte';
  import TicketStatusFields from './TicketStatusFields.svelte';
  import { linesText } from './words';
  import { t } from 'texts:admin-moving';

  let { it }: { it: Moving } = $props();
  const SKIPPED_MAX = 10;
  const EXAMPLE_CHARS = 60;

  const { review, answers } = $derived(it);
  const quantityHeading = $derived(it.columns.find(({ meaning }) => meaning === 'quantity')?.heading ?? '');
  const sheets = $derived(
    it.otherSheets.map(({ name, hidden }) => (hidden ? `${name} (${t('moving.sheet.hidden')})` : name)),
  );
  const short = (text: string) => (text.length > EXAMPLE_CHARS ? `${text.slice(0, EXAMPLE_CHARS)}…` : text);
</script>

<h3>{t('moving.review')}</h3>
<NameColumnQuestion {it} />
<TicketStatusFields {it} />
{#if review.isCut}<p class="bad">{t('moving.cut')}</p>{/if}
{#if review.swallowed.length}<div>
    <p class="bad">{t('moving.swallowed')}</p>
    <LineNumberList lines={review.swallowed} />
  </div>{/if}

{#each review.marks as { mark, lines } (mark)}
  <TicketImportQuestion
    name={mark}
    question={t(`moving.${mark}.ask`, { n: lines.length })}
    {lines}
    options={[
      [true, t('moving.lines.import')],
      [false, t('moving.lines.leave')],
    ]}
    value={answers[mark]}
    onanswer={(wanted) => it.answer({ [mark]: wanted })}
  />
{/each}

{#if review.asksQuantity}
  <TicketImportQuestion
    name="quantity"
    question={t('moving.quantity.ask', { name: quantityHeading })}
    options={[
      ['line', t('moving.quantity.line')],
      ['order', t('moving.quantity.order')],
    ]}
    value={answers.quantityFor}
    onanswer={(quantityFor) => it.answer({ quantityFor, priceFor: undefined })}
  />
{/if}
{#if review.showsPrice}
  <TicketImportQuestion
    name="price"
    question={t('moving.price.ask', { name: review.priceHeading || t('moving.column.price') })}
    options={[
      ['ticket', t('moving.price.ticket')],
      ['line', t('moving.price.line')],
      ['order', t('moving.price.order')],
    ]}
    value={review.priceFor}
    onanswer={(priceFor) => it.answer({ priceFor })}
  />
{/if}

{#if review.shortfall}
  {const { at, heading, lines } = $derived(review.shortfall)}
  <TicketImportQuestion
    name="shortfall"
    question={t('moving.shortfall.ask', { paid: review.priceHeading ?? '', price: heading })}
    {lines}
    options={[
      [false, t('moving.shortfall.owed')],
      [true, t('moving.shortfall.discount')],
    ]}
    value={answers.isDiscount}
    onanswer={(isDiscount) => (isDiscount ? it.answer({ isDiscount }) : it.oweRestOf(at))}
  />
{/if}
{#if review.asksOwedFor}
  <TicketImportQuestion
    name="owed"
    question={t('moving.price.ask', { name: review.owedHeading || t('moving.column.owes') })}
    options={[
      ['line', t('moving.owed.line')],
      ['order', t('moving.owed.order')],
    ]}
    value={answers.owedFor}
    onanswer={(owedFor) => it.answer({ owedFor })}
  />
{/if}

{#if review.assumesOne}<p>{t('moving.quantity.none')}</p>{/if}
{#if review.sharedCodes.length}<div>
    <p>{t('moving.why.one_code')}</p>
    <LineNumberList lines={review.sharedCodes} />
  </div>{/if}
{#if review.hiddenColumns.length}
  <p data-hidden-columns>{t('moving.hidden.columns', { names: review.hiddenColumns.join(', ') })}</p>
{/if}

{#if review.skipped.length}
  <div data-skipped>
    <p><strong>{t('moving.skipped', { n: review.skipped.length })}</strong></p>
    <ul>
      {#each review.skipped.slice(0, SKIPPED_MAX) as { line, cells } (line)}
        <li>{linesText([line])} <span class="dim">{short(cells.filter(Boolean).join(', '))}</span></li>
      {/each}
      {#if review.skipped.length > SKIPPED_MAX}
        <li><LineNumberList lines={review.skipped.slice(SKIPPED_MAX).map(({ line }) => line)} /></li>
      {/if}
    </ul>
  </div>
{/if}

<UnusedColumnsNotice columns={it.doubted.filter(({ asks }) => !asks)} {sheets} />
{#if it.tickets && !it.meanings.includes('code')}<p class="note warn">{t('moving.no.code')}</p>{/if}

<style>
  p {
    margin-block: 0;
  }
  ul {
    margin-block: var(--s1) 0;
    padding-inline-start: var(--s5);
  }
</style>
