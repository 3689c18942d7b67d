<!-- The setting for how the checkout asks for consent to marketing. -->
<script lang="ts">
  import { hasMailServer } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { changeSettings, readSettings, type Settings } from './marketing-settings';
  import { t } from 'texts:admin-customers';

  let { id: _ }: { id: string } = $props();
  const work = new Work();
  let settings: Settings | undefined = $state();
  let isSaved = $state(false);
  void work.do(async () => (settings = await readSettings()));

  function save(event: Event): void {
    event.preventDefault();
    void work.do(async () => {
      await changeSettings({ asks_for_consent: settings?.asks_for_consent, double_opt_in: settings?.double_opt_in });
      isSaved = true;
    });
  }
</script>

<Head title={t('cus.consent')} />
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if settings}
  <form class="slip stack" onsubmit={save} oninput={() => (isSaved = false)}>
    {#each ['asks_for_consent', 'double_opt_in'] as const as name (name)}
      <label class="check">
        <input type="checkbox" bind:checked={settings[name]} />
        <span><strong>{t(`cus.${name}`)}</strong><br />{t(`cus.${name}.more`)}</span>
      </label>
    {/each}
    {#if settings.double_opt_in && !hasMailServer()}<p class="note warn" role="alert">{t('cus.needs_mail')}</p>{/if}
    <p class="row">
      <button class="button main" disabled={work.busy}>{t('save')}</button>
      <span role="status">{isSaved ? t('cus.saved') : ''}</span>
    </p>
  </form>
{/if}

<style>
  form {
    max-inline-size: 44rem;
  }
</style>
