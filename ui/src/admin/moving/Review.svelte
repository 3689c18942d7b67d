<!-- Everything in the file that is not imported as it stands, and the questions that staff have to answer first. -->
<script lang="ts">
  import type { Column } from './columns';
  import Lines from './Lines.svelte';
  import type { Moving } from './moving.svelte';
  import Question from './Question.svelte';
  import { type IgnoredColumn, letterOf } from './review';
  import { linesText, word } from './words';

  let { it }: { it: Moving } = $props();

  /** More statuses than this mean that the column is not a status. */
  const STATUSES_MAX = 30;
  const SKIPPED_MAX = 10;
  const EXAMPLE_CHARS = 60;

  const { review, answers } = $derived(it);
  const known = $derived(review.statuses.filter(({ meaning }) => meaning !== 'unknown'));
  const unknown = $derived(review.statuses.filter(({ meaning }) => meaning === 'unknown'));
  const unanswered = $derived(unknown.slice(STATUSES_MAX).filter(({ counts }) => counts === undefined));
  const quantityHeading = $derived(it.names[it.columns.indexOf('quantity')] ?? '');
  const hasContent = $derived(
    !review.isWhole ||
      review.assumesOne ||
      review.showsPrice ||
      review.asksQuantity ||
      [review.statuses, review.marks, review.hiddenColumns, it.otherSheets].some(({ length }) => length),
  );

  const short = (text: string) => (text.length > EXAMPLE_CHARS ? `${text.slice(0, EXAMPLE_CHARS)}…` : text);
  const exampleOf = ({ example }: IgnoredColumn) =>
    example ? word('moving.ignored.example', { example: short(example) }) : word('moving.empty');
  const nameOf = ({ heading, at }: IgnoredColumn) => heading || word('moving.column.of', { name: letterOf(at) });
</script>

{#if hasContent}
  <section class="card" aria-labelledby="review" data-review={review.open}>
    <header><h2 id="review">{word('moving.review')}</h2></header>
    <div class="in stack">
      {#if review.isCut}<p class="bad">{word('moving.cut')}</p>{/if}
      {#if review.swallowed.length}<div>
          <p class="bad">{word('moving.swallowed')}</p>
          <Lines lines={review.swallowed} />
        </div>{/if}

      {#each review.suspects as column (column.at)}
        {@const suspected = column.suspected ?? 'status'}
        <Question
          name="column"
          question={word('moving.suspect', { name: nameOf(column), kind: word(`moving.column.${suspected}`) })}
          options={[
            [suspected, word('moving.suspect.use')],
            ['', word('moving.suspect.ignore')],
          ]}
          value={undefined}
          onanswer={(chosen: Column | '') => it.map(column.at, chosen)}
        />
      {/each}

      {#each review.marks as { mark, lines } (mark)}
        <Question
          name={mark}
          question={word(`moving.${mark}.ask`, { n: lines.length })}
          {lines}
          options={[
            [true, word('moving.lines.import')],
            [false, word('moving.lines.leave')],
          ]}
          value={answers[mark]}
          onanswer={(wanted) => it.answer({ [mark]: wanted })}
        />
      {/each}

      {#each unknown.slice(0, STATUSES_MAX) as { status, lines, counts } (status)}
        <Question
          name="status"
          question={status ? word('moving.status.ask', { status: short(status) }) : word('moving.status.empty')}
          {lines}
          options={[
            [true, word('moving.status.sold')],
            [false, word('moving.status.unsold')],
          ]}
          value={counts}
          onanswer={(isSold) => it.count([status], isSold)}
        />
      {/each}
      {#if unknown.length > STATUSES_MAX}
        {@const rest = unknown.slice(STATUSES_MAX)}
        <Question
          name="statuses"
          question={word('moving.status.more', { n: rest.length })}
          detail={rest.map(({ status }) => short(status)).join(', ')}
          options={[
            [true, word('moving.status.sold')],
            [false, word('moving.status.unsold')],
          ]}
          value={unanswered.length ? undefined : rest[0]?.counts}
          onanswer={(isSold) =>
            it.count(
              rest.map(({ status }) => status),
              isSold,
            )}
        />
      {/if}

      {#if review.asksQuantity}
        <Question
          name="quantity"
          question={word('moving.quantity.ask', { name: quantityHeading })}
          options={[
            ['line', word('moving.quantity.line')],
            ['order', word('moving.quantity.order')],
          ]}
          value={answers.quantityFor}
          onanswer={(quantityFor) => it.answer({ quantityFor, priceFor: undefined })}
        />
      {/if}
      {#if review.showsPrice}
        <Question
          name="price"
          question={word('moving.price.ask', { name: review.priceHeading || word('moving.column.price') })}
          options={[
            ['ticket', word('moving.price.ticket')],
            ['line', word('moving.price.line')],
            ['order', word('moving.price.order')],
          ]}
          value={review.priceFor}
          onanswer={(priceFor) => it.answer({ priceFor })}
        />
      {/if}

      {#if known.length}
        <fieldset>
          <legend><strong>{word('moving.statuses')}</strong></legend>
          {#each known as { status, lines, counts } (status)}
            <div class="status">
              <label class="check">
                <input type="checkbox" checked={counts} onchange={(e) => it.count([status], e.currentTarget.checked)} />
                <span>{status}</span>
              </label>
              <div class="dim">
                {#if counts}{word('moving.lines.count', { n: lines.length })}{:else}<Lines {lines} />{/if}
              </div>
            </div>
          {/each}
        </fieldset>
      {/if}

      {#if review.owing.length}
        <div class="note warn" data-owing>
          <p>{word('moving.owing')}</p>
          <Lines lines={review.owing} />
        </div>
      {/if}
      {#if review.assumesOne}<p>{word('moving.quantity.none')}</p>{/if}
      {#if review.sharedCodes.length}<div>
          <p>{word('moving.why.one_code')}</p>
          <Lines lines={review.sharedCodes} />
        </div>{/if}
      {#if review.hiddenColumns.length}
        <p data-hidden-columns>{word('moving.hidden.columns', { names: review.hiddenColumns.join(', ') })}</p>
      {/if}

      {#if review.ignored.length}
        <div data-ignored>
          <p><strong>{word('moving.ignored', { n: review.ignored.length })}</strong> {word('moving.ignored.more')}</p>
          <ul class="columns">
            {#each review.ignored as column (column.at)}
              <li>{nameOf(column)} <span class="dim">{exampleOf(column)}</span></li>
            {/each}
          </ul>
        </div>
      {/if}

      {#if review.skipped.length}
        <div data-skipped>
          <p><strong>{word('moving.skipped', { n: review.skipped.length })}</strong></p>
          <ul>
            {#each review.skipped.slice(0, SKIPPED_MAX) as { line, cells } (line)}
              <li>{linesText([line])} <span class="dim">{short(cells.filter(Boolean).join(', '))}</span></li>
            {/each}
            {#if review.skipped.length > SKIPPED_MAX}
              <li><Lines lines={review.skipped.slice(SKIPPED_MAX).map(({ line }) => line)} /></li>
            {/if}
          </ul>
        </div>
      {/if}

      {#if it.otherSheets.length}
        <div data-sheets>
          <p><strong>{word('moving.sheets', { n: it.otherSheets.length })}</strong> {word('moving.sheets.more')}</p>
          <ul>
            {#each it.otherSheets as { index, name, lines, hidden } (index)}
              <li>
                {name}
                <span class="dim">
                  {word('moving.lines.count', { n: lines.length })}{hidden ? `, ${word('moving.sheet.hidden')}` : ''}
                </span>
              </li>
            {/each}
          </ul>
        </div>
      {/if}
    </div>
  </section>
{/if}

<style>
  .in {
    overflow-wrap: anywhere;
  }
  p {
    margin-block: 0;
  }
  ul {
    margin-block: var(--s1) 0;
    padding-inline-start: var(--s5);
  }
  fieldset {
    min-inline-size: 0;
    padding: 0;
    border: 0;
    margin: 0;
  }
  legend {
    padding: 0;
  }
  .status {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    column-gap: var(--s2);
  }
  .columns {
    columns: 18rem;
  }
  .dim {
    margin-inline-start: var(--s1);
  }
</style>
