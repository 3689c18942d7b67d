<!-- What an import would do or has done, with the lines that it leaves out or joins to another. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { say } from '../../../i18n/words.svelte';
  import { contactLine } from '../customer';
  import { word } from '../words';
  import { refusalOnly, refusalsOf } from './refusals';
  import { type Row, sharedAddresses } from './rows';
  import type { Run } from './run.svelte';

  let { run, children }: { run: Run; children: Snippet } = $props();
  const PAGE = 50;
  let shown = $state(PAGE);
  function whyLeftOut(row: Row): string {
    const reason = word(`cus.refused.${row.refused ?? 'other'}`);
    if (!refusalsOf(row).length) return reason;
    return `${reason} ${word(refusalOnly(row) ? 'cus.import.refusal.kept' : 'cus.import.refusal.lost')}`;
  }
  const notes = $derived.by(() => {
    const refusedLines = new Set(run.refused.map(({ line }) => line));
    const shared = sharedAddresses(run.rows.filter(({ line }) => !refusedLines.has(line)));
    return [
      ...run.refused.map((row) => ({ ...row, text: whyLeftOut(row) })),
      ...shared.map(({ row, first }) => ({
        ...row,
        text: word('cus.import.shared', { name: first.details.name, line: first.line }),
      })),
    ];
  });
</script>

<h2>{word(run.preview ? 'cus.import.preview' : 'cus.import.done')}</h2>
<dl class="figures">
  {#each ['created', 'completed', 'unchanged', 'refused'] as const as outcome (outcome)}
    <div>
      <dt>{word(`cus.outcome.${outcome}`)}</dt>
      <dd>{outcome === 'refused' ? run.refused.length : run.counts[outcome]}</dd>
    </div>
  {/each}
</dl>
{@render children()}
{#if notes.length}
  <ul class="plain todo card">
    {#each notes.slice(0, shown) as { line, details, text } (line)}
      <li>
        <div>
          <strong>{word('cus.import.line', { line })}:</strong>
          {text}
          <div class="dim">{[details.name, contactLine(details)].filter(Boolean).join(' · ')}</div>
        </div>
      </li>
    {/each}
  </ul>
  {#if notes.length > shown}<button class="button" type="button" onclick={() => (shown += PAGE)}>
      {say('more')}
    </button>{/if}
{/if}

<style>
  dl {
    margin: 0;
  }
  li {
    overflow-wrap: anywhere;
  }
</style>
