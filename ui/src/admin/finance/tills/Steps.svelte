<!-- How far cashing up has got. -->
<script lang="ts">
  import { word } from 'texts:admin-till';

  const STEPS = ['count', 'compare', 'close'] as const;
  let { at }: { at: (typeof STEPS)[number] } = $props();
</script>

<ol class="plain" aria-label={word('till.steps')}>
  {#each STEPS as step, i (step)}
    {@const done = i < STEPS.indexOf(at)}
    <li class:done aria-current={step === at ? 'step' : undefined}><span class="sign" aria-hidden="true">{done ? '✓' : i + 1}</span>{word(`till.step.${step}`)}</li>
  {/each}
</ol>

<style>
  ol { display: flex; gap: var(--s2); margin-block-end: var(--gap); }
  li { flex: 1; display: flex; align-items: center; gap: var(--s2); min-block-size: var(--control); border-block-end: 2px solid var(--hair); color: var(--ink-2); }
  .done, [aria-current] { color: var(--ink); border-color: var(--accent); }
  [aria-current] { font-weight: 650; }
  .done .sign { background: var(--accent-soft); color: var(--accent-ink); }
  [aria-current] .sign { background: var(--accent); color: var(--on-accent); }
</style>
