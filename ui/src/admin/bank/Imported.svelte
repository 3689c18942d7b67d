<!-- What came of one bank statement. -->
<script lang="ts">
  import type { Schemas } from '../../api/client';
  import { word } from './words';

  let { result }: { result: Schemas['BankImport'] } = $props();
  const COUNTS = [['paid', 'ok', '✓'], ['short', 'warn', '!'], ['to_return', 'warn', '!'], ['unmatched', 'warn', '!'], ['known', '', '–'], ['debits', '', '–'], ['pending', '', '–']] as const;
  const LINES_SHOWN = 10;
  const fresh = $derived(result.credits - result.known);
  const counts = $derived(COUNTS.filter(([name]) => result[name] && (fresh || name !== 'known')));
</script>

<p><strong>{fresh ? word('bank.import.new', { n: fresh }) : word(result.credits ? 'bank.import.again' : 'bank.import.empty')}</strong></p>
{#if counts.length}
  <ul class="plain counts">{#each counts as [name, tone, sign] (name)}<li><span class="sign {tone}" aria-hidden="true">{sign}</span>{word(`bank.import.${name}`, { n: result[name] })}</li>{/each}</ul>
{/if}
{#if result.unreadable.length}
  <div class="note warn">
    <p><strong>{word('bank.import.unreadable', { n: result.unreadable.length })}</strong></p>
    <ul class="plain">{#each result.unreadable.slice(0, LINES_SHOWN) as { line, why }, n (n)}<li>{word('bank.import.line', { line, why })}</li>{/each}</ul>
  </div>
{/if}

<style>
  .counts li { display: flex; align-items: center; gap: var(--s2); padding-block: 2px; }
</style>
