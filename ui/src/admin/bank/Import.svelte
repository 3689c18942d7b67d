<!-- Takes bank statements, chosen or dropped anywhere on the page, and says what came of each. -->
<script lang="ts">
  import type { Schemas } from '../../api/client';
  import { type Problem, problemOf } from '../../api/problem';
  import Exact from '../../parts/Exact.svelte';
  import Filled from '../../parts/Filled.svelte';
  import Refusal from '../Refusal.svelte';
  import Imported from './Imported.svelte';
  import { MEGABYTES_MAX, upload } from './upload';
  import { word } from './words';

  type Outcome = { name: string; result?: Schemas['BankImport']; problem?: Problem };
  let { onimported }: { onimported: () => void } = $props();
  let outcomes: Outcome[] = $state.raw([]);
  let sending: { name: string; share: number } | undefined = $state.raw();
  let over = $state(false);

  async function outcomeOf(file: File): Promise<Outcome> {
    const { name } = file;
    if (file.size > MEGABYTES_MAX * 2 ** 20) return { name };
    sending = { name, share: 0 };
    return upload(file, (share) => (sending = { name, share })).then((result) => ({ name, result }), (error: unknown) => ({ name, problem: problemOf(error) }));
  }
  async function take(files: File[]): Promise<void> {
    if (sending || !files.length) return;
    outcomes = [];
    for (const file of files) outcomes = [...outcomes, await outcomeOf(file)];
    sending = undefined;
    onimported();
  }
  function drag(event: DragEvent): void {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    over = event.type === 'dragover';
    if (event.type === 'drop') void take([...event.dataTransfer.files]);
  }
</script>

<svelte:window ondragover={drag} ondragleave={drag} ondrop={drag} />
<section class="card" class:over aria-labelledby="bank-import">
  <header><h2 id="bank-import">{word('bank.import')}</h2></header>
  <div class="in">
    <div class="row">
      <!-- Not `disabled`: the focus would be lost while the file is sent. -->
      <label class="button main"><input class="vh" type="file" accept=".xml,.csv,.txt,.053" multiple aria-describedby="bank-formats" aria-disabled={!!sending} onclick={(e) => sending && e.preventDefault()} onchange={(e) => { void take([...(e.currentTarget.files ?? [])]); e.currentTarget.value = ''; }} />{word('bank.import.choose')}</label>
      <span id="bank-formats" class="dim">{word('bank.import.more')}</span>
    </div>
    <div role="status">
      {#each outcomes as { name, result, problem }, n (n)}
        <div class="outcome stack" data-imported>
          <h3><Exact text={name} /></h3>
          {#if result}<Imported {result} />
          {:else if problem?.status === 422}<div class="note bad"><p><strong>{word('bank.import.refused')}</strong><br />{problem.detail}</p></div>
          {:else if problem}<Refusal {problem} />
          {:else}<div class="note bad"><p>{word('bank.import.large', { n: MEGABYTES_MAX })}</p></div>{/if}
        </div>
      {/each}
      {#if sending}<p id="bank-sending" class="outcome"><Filled text={word(sending.share < 1 ? 'bank.import.sending' : 'bank.import.matching')} name={sending.name} /></p>{/if}
    </div>
    {#if sending}{#if sending.share < 1}<progress aria-labelledby="bank-sending" value={sending.share}></progress>{:else}<progress aria-labelledby="bank-sending"></progress>{/if}{/if}
  </div>
</section>

<style>
  section { margin-block-end: var(--gap); }
  .over { outline: 2px dashed var(--accent); outline-offset: -2px; }
  label { position: relative; cursor: pointer; }
  label:has(:focus-visible) { outline: 2px solid var(--focus); outline-offset: 2px; }
  #bank-formats { flex: 1 1 16rem; }
  .outcome.outcome { gap: var(--s2); margin-block: var(--s4) 0; overflow-wrap: anywhere; }
  progress { inline-size: min(100%, 24rem); accent-color: var(--accent); }
</style>
