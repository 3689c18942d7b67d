<!-- Shows what importing one bank statement would do, asks what it leaves open, and then imports it. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, toldStaff } from '$lib/api/problem';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { Latest } from '$admin/kit/latest';
  import Refusal from '$admin/kit/Refusal.svelte';
  import CharsetQuestion from '$admin/shared/spreadsheets/CharsetQuestion.svelte';
  import StatementColumnFields from './StatementColumnFields.svelte';
  import { isComplete, type Role } from './columns';
  import StatementImportSummary from './StatementImportSummary.svelte';
  import { totals } from './credit-lists';
  import StatementPreviewTable from './StatementPreviewTable.svelte';
  import StatementPeriodFields from './StatementPeriodFields.svelte';
  import StatementQuestionFields from './StatementQuestionFields.svelte';
  import { type Answers, importStatement, MEGABYTES_MAX, previewStatement } from './statements';
  import { t } from 'texts:admin-bank';

  type Props = {
    file: File;
    /** The currency of the bank account. */
    currency: string;
    /** How many files come after this one. */
    waiting: number;
    isImporting: boolean;
    /** Called after every attempt to import, since one that fails may have added some credits. */
    onchange: () => void;
    /** Without a result, staff cancelled. */
    onfinish: (result?: Schemas['BankImport']) => void;
  };
  let { file, currency, waiting, isImporting = $bindable(), onchange, onfinish }: Props = $props();
  const work = new Work();
  const isTooLarge = $derived(file.size > MEGABYTES_MAX * 2 ** 20);
  let preview: Schemas['BankPreview'] | undefined = $state.raw();
  /** The first preview with the saved columns. Later ones leave out what has been answered. */
  let unanswered: Schemas['BankPreview'] | undefined = $state.raw();
  let answers: Answers = $state.raw({});
  /** Unlike the other answers, it does not depend on the columns. */
  let charset: string | undefined;
  let problem: Problem | undefined = $state.raw();
  /** The mapping that staff are editing. An import uses only a saved one, so it has to wait until they are done. */
  let draft: Role[] | undefined = $state.raw();
  /** The share of the file that has been sent, while a request is under way. */
  let progress: number | undefined = $state();
  let heading: HTMLElement | undefined = $state();
  const latest = new Latest();
  const isBusy = $derived(work.busy || isImporting || progress !== undefined);
  const isCurrent = $derived(!problem && (!draft || isComplete(draft)));
  const summary = $derived(isCurrent ? preview?.summary : undefined);
  const asksCharset = $derived(!!preview?.charset && !preview.charset.chosen);
  const isInDoubt = $derived(
    !!preview?.questions.ambiguous_date ||
      !!preview?.questions.conflicting_currency ||
      (!!preview?.questions.unsigned_lines.length && !answers.outgoing),
  );
  const added = $derived(summary ? summary.credits - summary.known : 0);
  const foreign = $derived(preview?.lines.filter(({ amount }) => amount.currency !== currency) ?? []);
  /** Such a mapping is wrong, and saving it would spoil the bank's later files too. */
  const readsNothing = $derived(!!summary?.unreadable_count && !(summary.credits + summary.debits + summary.pending));

  function edit(): void {
    [draft, unanswered, answers] = [preview?.columns?.columns.map(({ role }) => role), undefined, {}];
  }

  function answer(more: Answers): void {
    answers = { ...answers, ...more };
    void load();
  }

  function readAs(chosen: string): void {
    // The headings may read differently now, and so may the lines that the other questions show.
    [charset, unanswered, answers] = [chosen, undefined, {}];
    void load();
  }

  async function load(roles?: Role[]): Promise<void> {
    if (roles) [unanswered, answers] = [undefined, {}];
    [draft, problem, progress] = [roles, undefined, undefined];
    if (roles && !isComplete(roles)) return latest.cancel();
    progress = 0;
    await latest.run({
      read: (signal) =>
        previewStatement(
          file,
          { ...answers, charset, roles: roles?.join(',') },
          (share) => signal.aborted || (progress = share),
        ),
      onvalue: (result) => {
        [preview, progress] = [result, undefined];
        if (!roles && result.summary) unanswered ??= result;
        if (!roles && !result.summary && !asksCharset) edit();
      },
      onproblem: (refusal) => ([problem, progress] = [refusal, undefined]),
    });
  }

  async function stopEditing(): Promise<void> {
    heading?.focus();
    await load();
  }

  /** An empty list removes the saved mapping. */
  const save = (fingerprint: string, roles: Role[]) =>
    work.do(async () => {
      await given(client.PUT('/api/v1/bank-statement-columns', { body: { fingerprint, roles } }));
      await stopEditing();
    });

  async function submit(): Promise<void> {
    if (isBusy || isInDoubt) return;
    let result: Schemas['BankImport'] | undefined;
    [isImporting, progress] = [true, 0];
    // The import must read the file as the preview did, whatever the server remembers by then.
    const all = { ...answers, charset: preview?.charset?.chosen ?? undefined };
    await work.do(async () => (result = await importStatement(file, all, (share) => (progress = share))));
    [isImporting, progress] = [false, undefined];
    onchange();
    if (result) onfinish(result);
  }

  onMount(() => {
    heading?.focus();
    if (!isTooLarge) void load();
  });
</script>

<div class="in stack preview" data-preview aria-busy={isBusy}>
  <div>
    <h3 tabindex="-1" bind:this={heading}><Filled text={t('bank.preview')} name={file.name} /></h3>
    <p class="dim">
      {#if !work.problem}{t('bank.preview.more')}{/if}
      {#if waiting}{t('bank.preview.waiting', { n: waiting })}{/if}
    </p>
  </div>
  {#if isTooLarge}
    <div class="note bad" role="alert"><p>{t('bank.import.large', { n: MEGABYTES_MAX })}</p></div>
  {:else if problem?.status === 422}
    <div class="note bad" role="alert">
      <p><strong>{t('bank.import.refused')}</strong><br />{toldStaff(problem)}</p>
    </div>
  {:else if problem}
    <Refusal {problem} retry={() => load(draft)} />
  {/if}
  {#if preview?.charset}<CharsetQuestion choice={preview.charset} disabled={isImporting} onchoose={readAs} />{/if}
  {#if draft && preview?.columns}
    {const { fingerprint } = $derived(preview.columns)}
    <StatementColumnFields
      columns={preview.columns}
      roles={draft}
      canSave={!!summary && !readsNothing && !isBusy}
      onchange={load}
      onsave={(roles: Role[]) => save(fingerprint, roles)}
      ondiscard={stopEditing}
    />
  {/if}
  {#if isCurrent && preview?.refusal}
    <div class="note bad" role="alert">
      <p><strong>{t('bank.columns.refused')}</strong><br />{preview.refusal}</p>
    </div>
  {/if}
  {#if draft && readsNothing}
    <div class="note bad" role="alert"><p>{t('bank.columns.refused')}</p></div>
  {/if}
  {#if unanswered}<StatementQuestionFields preview={unanswered} onanswer={answer} />{/if}
  {#if preview && summary}
    <div class="stack summary" role="status"><StatementImportSummary {summary} isPreview /></div>
    {#if foreign.length}
      <div class="note warn" data-currency>
        <p><Filled text={t('bank.preview.currency')} amount={totals(foreign)} {currency} /></p>
      </div>
    {/if}
  {/if}
  {#if summary?.from && summary.until && !draft}
    <StatementPeriodFields from={summary.from} until={summary.until} {answers} onanswer={answer} />
  {/if}
  {#if work.problem}<Refusal problem={work.problem} />{/if}
  <p class="row">
    {#if summary && !draft}
      <!-- Not `disabled`: the focus would be lost while the file is sent. -->
      <button class="button main" type="button" aria-disabled={isBusy || isInDoubt} onclick={submit}>
        {added ? t('bank.preview.import.new', { n: added }) : t('bank.preview.import')}
      </button>
      {#if preview?.columns}
        <button class="button" type="button" disabled={isBusy} onclick={edit}>{t('bank.columns.edit')}</button>
      {/if}
    {/if}
    <button
      class="button"
      type="button"
      disabled={isImporting}
      onclick={() => {
        onfinish();
      }}
    >
      {t('bank.preview.cancel')}
    </button>
    {#if progress !== undefined}
      {#if progress < 1}
        <progress aria-labelledby="bank-progress" value={progress}></progress>
      {:else}
        <progress aria-labelledby="bank-progress"></progress>
      {/if}
      <span id="bank-progress" class="dim">
        <Filled text={t(progress < 1 ? 'bank.import.sending' : 'bank.import.matching')} name={file.name} />
      </span>
    {:else if draft}
      <span class="dim">{t('bank.columns.first')}</span>
    {:else}
      {#if isInDoubt || asksCharset}<span class="dim">{t('bank.ask.first')}</span>{/if}
      {#if preview?.columns?.saved}<span class="dim">{t('bank.columns.saved')}</span>{/if}
    {/if}
  </p>
  {#if summary && preview?.lines.length}<StatementPreviewTable lines={preview.lines} total={summary.credits} />{/if}
</div>

<style>
  .preview {
    border-block-start: 1px solid var(--hair);
    overflow-wrap: anywhere;
  }
  .summary {
    gap: var(--s2);
  }
  h3,
  p {
    margin: 0;
  }
  h3:focus {
    outline: none;
  }
  progress {
    accent-color: var(--accent);
  }
</style>
