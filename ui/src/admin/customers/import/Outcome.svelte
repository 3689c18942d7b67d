<!-- What an import would do or has done, with the lines that it leaves out or joins to another. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { contactLine } from '../customer';
  import { word } from 'texts:admin-customers';
  import LineNotes from './LineNotes.svelte';
  import { refusalOnly, refusalsOf } from './refusals';
  import { type Row, sharedAddresses } from './rows';
  import type { Run } from './run.svelte';

  let { run, children }: { run: Run; children: Snippet } = $props();
  function whyLeftOut(row: Row): string {
    const reason = word(`cus.refused.${row.refused ?? 'other'}`);
    if (!refusalsOf(row).length) return reason;
    return `${reason} ${word(refusalOnly(row) ? 'cus.import.refusal.kept' : 'cus.import.refusal.lost')}`;
  }
  const notes = $derived.by(() => {
    const refusedLines = new Set(run.refused.map(({ line }) => line));
    const shared = run.households ? [] : sharedAddresses(run.rows.filter(({ line }) => !refusedLines.has(line)));
    return [
      ...run.refused.map((row) => ({ ...row, text: whyLeftOut(row) })),
      ...run.joined.map((row) => ({ ...row, text: word('cus.import.joined') })),
      ...shared.map(({ row, first }) => ({
        ...row,
        text: word('cus.import.shared', { name: first.details.name, line: first.line }),
      })),
    ].map(({ line, text, details }) => ({ line, text, about: [details.name, contactLine(details)] }));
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
<LineNotes {notes} />

<style>
  dl {
    margin: 0;
  }
</style>
