<!-- Downloads all of the organisation's data as one ZIP file. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { downloads, type Progress } from '$lib/components/downloads.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { saveConfirmed } from '$admin/shared/session/confirmed-download';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-export+admin-settings';

  let { id: _ }: { id: string } = $props();
  const NAME = 'export.zip';
  const work = new Work();
  let savedAs: string | undefined = $state();
  let failure: string | undefined = $state();
  // The download goes on while the owner visits other pages.
  const isRunning = $derived(downloads.some(({ name }) => name === NAME));

  function latestExport(organization: string) {
    const params = { path: { organization } };
    return given(client.GET('/api/v1/organizations/{organization}/export/progress', { params }));
  }
  async function readProgress(organization: string): Promise<Progress | undefined> {
    const progress = await latestExport(organization);
    return progress.running && progress.total ? progress : undefined;
  }
  async function readFailure(organization: string): Promise<void> {
    // Without a connection there is no reason to add.
    const latest = await latestExport(organization).catch(() => undefined);
    failure = latest?.failure ?? undefined;
  }
  function start(): void {
    if (work.busy || isRunning) return;
    const id = organization() ?? '';
    savedAs = failure = undefined;
    void work.do(async () => {
      let hasBegun = false;
      try {
        savedAs = await saveConfirmed(`/api/v1/organizations/${id}/export`, NAME, () => {
          hasBegun = true;
          return readProgress(id);
        });
      } catch (error) {
        // If this export never began, the server's reason would be that of an earlier one.
        if (hasBegun) void readFailure(id);
        throw error;
      }
    });
  }
</script>

<Head title={t('settings.export')} />
<section class="slip stack">
  <p>{t('takeout.contents')}</p>
  <p>{t('takeout.readme')}</p>
  <p class="note warn">{t('takeout.care')}</p>
  <div class="row">
    <!-- Not `disabled`, so that the focus can return here from the password dialog. -->
    <button class="button main" type="button" aria-disabled={work.busy || isRunning} onclick={start}>
      {t('settings.export')}
    </button>
    <span role="status">
      {#if isRunning}{t('takeout.running')}{:else if savedAs}{t('takeout.done', { name: savedAs })}{/if}
    </span>
  </div>
  {#if work.problem?.reason === 'export-running'}
    <p class="note bad" role="alert">{t('takeout.busy')}</p>
  {:else if work.problem?.status === 0}
    <div class="note bad" role="alert">
      <p>{t('takeout.broken')}</p>
      {#if failure}<p>{t('takeout.reason', { reason: failure })}</p>{/if}
    </div>
  {:else if work.problem}<Refusal problem={work.problem} />{/if}
</section>

<style>
  section {
    max-inline-size: 44rem;
    overflow-wrap: anywhere;
  }
  p {
    margin: 0;
  }
</style>
