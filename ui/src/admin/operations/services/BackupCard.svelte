<!-- The continuous backup: its condition, its settings and its recovery key. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { store, stored } from '$lib/api/storage';
  import { Work } from '$lib/components/work.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { KEY_UNCONFIRMED } from './backup';
  import BackupStatusDetails from './BackupStatusDetails.svelte';
  import BackupForm from './BackupForm.svelte';
  import RecoveryKeyForm from './RecoveryKeyForm.svelte';
  import { backupStanding } from './status-text';
  import ServiceStatusBadge from './ServiceStatusBadge.svelte';
  import { t } from 'texts:admin-services';

  let { status, reload }: { status: Schemas['BackupStatus']; reload: () => Promise<void> } = $props();
  const work = new Work();
  let heading: HTMLElement | undefined = $state();
  let view: 'status' | 'form' | Schemas['BackupSetUp'] = $state.raw('status');
  let isUnconfirmed = $state(stored<boolean>(KEY_UNCONFIRMED, false));
  let isAsking = $state(false);
  let hasPassed = $state(false);

  async function show(next: typeof view): Promise<void> {
    [view, hasPassed, work.problem] = [next, false, undefined];
    // The button that was pressed is gone.
    await tick();
    heading?.focus();
  }
  function setUnconfirmed(value: boolean): void {
    isUnconfirmed = value;
    store(KEY_UNCONFIRMED, value);
  }
  async function onsaved(saved: Schemas['BackupSetUp']): Promise<void> {
    setUnconfirmed(true);
    await show(saved);
    await reload();
  }
  function onstored(): void {
    setUnconfirmed(false);
    void show('status');
  }
  // Saving the same target again changes nothing, returns the key, and is in the audit log.
  const showKey = (target: Schemas['BackupTarget']) =>
    work.do(async () => show(await given(client.PUT('/api/v1/cluster/backup/settings', { body: { target } }))));
  const test = (target: Schemas['BackupTarget']) =>
    work.do(async () => {
      hasPassed = false;
      await given(client.POST('/api/v1/cluster/backup/test', { body: { target } }));
      hasPassed = true;
    });
  async function turnOff(): Promise<void> {
    await given(client.DELETE('/api/v1/cluster/backup/settings'));
    isAsking = false;
    await reload();
    await show('status');
  }
</script>

<section class="card" id="backup" aria-labelledby="backup-title">
  <header>
    <h2 id="backup-title" tabindex="-1" bind:this={heading}>{t('services.backup')}</h2>
    <ServiceStatusBadge standing={backupStanding(status)} />
  </header>
  <div class="in stack">
    {#if view === 'form'}
      <BackupForm {status} {onsaved} oncancel={() => show('status')} />
    {:else if view !== 'status'}
      <RecoveryKeyForm saved={view} {onstored} />
    {:else}
      {const { target } = $derived(status)}
      {#if target && isUnconfirmed}<p class="note warn">{t('services.key.unconfirmed')}</p>{/if}
      <BackupStatusDetails {status} />
      {#if work.problem}<Refusal problem={work.problem} />{/if}
      <p class="row">
        {#if target}
          <button class="button" type="button" disabled={work.busy} onclick={() => test(target)}>
            {t('services.backup.test')}
          </button>
          <button class="button" type="button" disabled={work.busy} onclick={() => showKey(target)}>
            {t('services.key.show')}
          </button>
          <button class="button" type="button" onclick={() => show('form')}>{t('services.change')}</button>
          <button class="button stop" type="button" onclick={() => (isAsking = true)}>
            {t('services.turn_off')}
          </button>
        {:else}
          <button class="button main" type="button" onclick={() => show('form')}>
            {t('services.backup.set_up')}
          </button>
        {/if}
        <span role="status">
          {#if work.busy}{t('services.trying')}{:else if hasPassed}{t('services.backup.passed')}{/if}
        </span>
      </p>
    {/if}
  </div>
</section>
{#if isAsking}
  <ActionDialog
    title={t('services.backup.off')}
    does={t('services.turn_off')}
    grave
    run={turnOff}
    onno={() => (isAsking = false)}
  >
    <p>{t('services.backup.off.more')}</p>
    <label class="check"><input type="checkbox" required />{t('services.backup.off.sure')}</label>
  </ActionDialog>
{/if}
