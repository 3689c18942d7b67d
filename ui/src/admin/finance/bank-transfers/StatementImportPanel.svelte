<!-- Takes bank statements, chosen or dropped anywhere on the page, previews them in turn, and says what came of each. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import StatementImportSummary from './StatementImportSummary.svelte';
  import { statementQueue } from './statement-queue.svelte';
  import StatementPreview from './StatementPreview.svelte';
  import { t } from 'texts:admin-bank';

  /** `currency` is that of the bank account. */
  let { currency }: { currency: string } = $props();
  const queue = statementQueue();
  let finished: { name: string; result: Schemas['BankImport'] | undefined }[] = $state.raw([]);
  let isDraggedOver = $state(false);
  let input: HTMLInputElement | undefined = $state();

  function choose(files: File[]): void {
    if (queue.isImporting || !files.length) return;
    [queue.files, finished] = [files, []];
  }

  async function finish(file: File, result?: Schemas['BankImport']): Promise<void> {
    queue.files = queue.files.filter((other) => other !== file);
    finished = [...finished, { name: file.name, result }];
    await tick();
    if (!queue.files.length) input?.focus();
  }

  function drag(event: DragEvent): void {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    isDraggedOver = event.type === 'dragover';
    if (event.type === 'drop') choose([...event.dataTransfer.files]);
  }
</script>

<svelte:window ondragover={drag} ondragleave={drag} ondrop={drag} />
<section class={['card', { over: isDraggedOver }]} aria-labelledby="bank-import">
  <header><h2 id="bank-import">{t('bank.import')}</h2></header>
  <div class="in">
    <div class="row">
      <label class={['button', { main: !queue.files.length }]}>
        <input
          class="vh"
          type="file"
          accept=".xml,.csv,.tsv,.tab,.txt,.052,.053,.054,.sta,.940,.mt940,.mta,.swi,.zip"
          multiple
          aria-describedby="bank-formats"
          disabled={queue.isImporting}
          bind:this={input}
          onchange={({ currentTarget }) => {
            choose([...(currentTarget.files ?? [])]);
            currentTarget.value = '';
          }}
        />{t('bank.import.choose')}
      </label>
      <span id="bank-formats" class="dim">{t('bank.import.more')}</span>
    </div>
    <div role="status">
      {#each finished as { name, result }, n (n)}
        <div class="outcome stack" data-imported>
          <h3><Exact text={name} /></h3>
          {#if result}<StatementImportSummary summary={result} />{:else}<p>{t('bank.import.cancelled')}</p>{/if}
        </div>
      {/each}
    </div>
  </div>
  {#each queue.files.slice(0, 1) as file (file)}
    <StatementPreview
      {file}
      {currency}
      waiting={queue.files.length - 1}
      bind:isImporting={queue.isImporting}
      onchange={() => queue.imports++}
      onfinish={(result?: Schemas['BankImport']) => finish(file, result)}
    />
  {/each}
</section>

<style>
  section {
    margin-block-end: var(--gap);
  }
  .over {
    outline: 2px dashed var(--accent);
    outline-offset: -2px;
  }
  label {
    position: relative;
    cursor: pointer;
  }
  label:has(:focus-visible) {
    outline: 2px solid var(--focus);
    outline-offset: 2px;
  }
  #bank-formats {
    flex: 1 1 16rem;
  }
  .outcome.outcome {
    gap: var(--s2);
    margin-block: var(--s4) 0;
    overflow-wrap: anywhere;
  }
</style>
