<!-- Where the backup goes, and for how long it is kept. The place can be tested before it is saved. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Field from '$admin/kit/Field.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { toForm, toRequest } from './backup';
  import { t } from 'texts:admin-services';

  type Props = {
    status: Schemas['BackupStatus'];
    onsaved: (saved: Schemas['BackupSetUp']) => Promise<void>;
    oncancel: () => void;
  };
  let { status, onsaved, oncancel }: Props = $props();
  const KINDS = ['bucket', 'folder'] as const;
  const work = new Work();
  const form = $state(untrack(() => toForm(status)));
  let hasPassed = $state(false);
  const isKept = $derived(form.accessKeyId.trim() === status.target?.access_key_id);
  const isShorter = $derived(!!form.keepDays && form.keepDays < (status.keep_days ?? 0));

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    if (work.busy) return;
    const [isSaving, body] = [event.submitter?.dataset.saves !== undefined, toRequest(form)];
    hasPassed = false;
    void work.do(async () => {
      if (isSaving) return onsaved(await given(client.PUT('/api/v1/cluster/backup/settings', { body })));
      await given(client.POST('/api/v1/cluster/backup/test', { body }));
      hasPassed = true;
    });
  }
</script>

<form class="stack" onsubmit={submit} oninput={() => (hasPassed = false)}>
  <div role="radiogroup" aria-label={t('services.backup.location')}>
    {#each KINDS as kind (kind)}
      <label class="check">
        <input type="radio" name="kind" value={kind} bind:group={form.kind} />
        {t(`services.backup.to.${kind}`)}
      </label>
    {/each}
  </div>
  {#if form.kind === 'folder'}
    <Field
      verbatim
      label={t('services.backup.folder')}
      required
      placeholder="/mnt/backup"
      hint={t('services.backup.folder.hint')}
      bind:value={form.folder}
    />
  {:else}
    <p class="small dim">{t('services.backup.bucket.hint')}</p>
    <div class="fields">
      <Field
        verbatim
        label={t('services.backup.endpoint')}
        required
        placeholder="https://s3.example.com"
        bind:value={form.endpoint}
      />
      <Field verbatim label={t('services.backup.region')} placeholder="us-east-1" bind:value={form.region} />
      <Field
        verbatim
        label={t('services.backup.bucket')}
        required
        placeholder="theatre-backups/usher"
        bind:value={form.bucket}
      />
    </div>
    <div class="fields">
      <Field verbatim label={t('services.backup.access_key')} required bind:value={form.accessKeyId} />
      <Field
        verbatim
        label={t('services.backup.secret')}
        type="password"
        autocomplete="new-password"
        required={!isKept}
        hint={t(isKept ? 'services.secret.kept' : 'services.secret.new')}
        bind:value={form.secret}
      />
    </div>
    <label class="check">
      <input type="checkbox" bind:checked={form.virtualHost} />
      {t('services.backup.virtual_host')}
    </label>
  {/if}
  <div class="fields">
    <Field
      label={t('services.backup.keep')}
      type="number"
      required
      min="1"
      max="3650"
      hint={t('services.backup.keep.hint')}
      bind:value={form.keepDays}
    />
    <Field
      verbatim
      label={t('services.backup.old_key')}
      hint={t('services.backup.old_key.hint')}
      bind:value={form.recoveryKey}
    />
  </div>
  {#if isShorter}<p class="note warn">{t('services.backup.shorter', { n: form.keepDays ?? 0 })}</p>{/if}
  {#if work.problem?.pointer === '/target'}
    <div class="note bad" role="alert">
      <h3>{t('services.failed')}</h3>
      <p lang="en">{work.problem.detail}</p>
      <p class="small">{t(`services.backup.failed.${form.kind}`)}</p>
    </div>
  {:else if work.problem}
    <Refusal problem={work.problem} />
  {/if}
  <p class="row">
    <button class="button" aria-disabled={work.busy}>{t('services.backup.test')}</button>
    <button class="button main" aria-disabled={work.busy} data-saves>{t('services.save')}</button>
    <button class="button quiet" type="button" onclick={oncancel}>{t('services.cancel')}</button>
    <span role="status">
      {#if work.busy}{t('services.trying')}{:else if hasPassed}{t('services.backup.passed')}{/if}
    </span>
  </p>
</form>
