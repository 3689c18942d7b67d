<!-- Lines that may be corrections of tickets from an earlier import, each beside the ticket that it may be. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { isTicket } from '$admin/shared/spreadsheets/columns';
  import { answerForAll, doubtsIn, withAnswer } from './doubts';
  import { storedTicket } from './sample-line';
  import type { Moving, ImportResult } from './ticket-import.svelte';
  import TicketImportQuestion from './TicketImportQuestion.svelte';
  import { t } from 'texts:admin-moving';

  let { it, result }: { it: Moving; result: ImportResult } = $props();
  const PAGE = 20;
  let shown = $state(PAGE);

  const doubts = $derived(doubtsIn(result.findings, it.doubts));

  function describe(line: number): string[] {
    const entries = it.review.sold.filter((entry) => entry.line === line && isTicket(entry));
    return entries.map((entry) => {
      const { name, contact, more } = storedTicket(entry, it.shows);
      return [name, contact, ...more].filter(Boolean).join(' · ');
    });
  }
</script>

{#snippet side(label: string, texts: string[])}
  <div>
    <dt class="small dim">{label}</dt>
    {#each texts as text, nth (nth)}<dd><Exact {text} /></dd>{/each}
  </div>
{/snippet}

{#if doubts.length}
  <p>{t('moving.doubts')}</p>
  {#if doubts.length > 1}
    <p class="row">
      <button class="button" type="button" onclick={() => it.resolve(answerForAll(doubts, false))}>
        {t('moving.doubts.same')}
      </button>
      <button class="button" type="button" onclick={() => it.resolve(answerForAll(doubts, true))}>
        {t('moving.doubts.new')}
      </button>
    </p>
  {/if}
  {#each doubts.slice(0, shown) as doubt (doubt.line)}
    <TicketImportQuestion
      name="earlier"
      question={t('moving.doubt.ask', { line: String(doubt.line) })}
      options={[
        [false, t('moving.doubt.same')],
        [true, t('moving.doubt.new')],
      ]}
      value={doubt.isNew}
      onanswer={(isNew) => it.resolve(withAnswer(it.doubts, doubt, isNew))}
    >
      <dl>
        {@render side(t('moving.show'), describe(doubt.line))}
        {@render side(t('moving.doubt.earlier'), doubt.earlier)}
      </dl>
      {#if doubt.isNew === false}<p role="status">{t('moving.doubt.unchanged')}</p>{/if}
    </TicketImportQuestion>
  {/each}
  {#if doubts.length > shown}
    <p><button class="button" type="button" onclick={() => (shown += PAGE)}>{t('more')}</button></p>
  {/if}
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 15rem), 1fr));
    gap: var(--s2) var(--s5);
    margin-block: var(--s2);
  }
  dd {
    margin: 0;
  }
</style>
