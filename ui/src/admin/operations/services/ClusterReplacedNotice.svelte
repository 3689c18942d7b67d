<!-- Says that a restored cluster sells instead of this one, and lets an operator take over again. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import Filled from '$lib/components/Filled.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { when } from './status-text';
  import { t } from 'texts:admin-services';

  let { by, reload }: { by: Schemas['Successor']; reload: () => Promise<void> } = $props();
  const nodes = $derived(by.nodes.join(', ') || '–');
  let isAsking = $state(false);
  async function takeOver(): Promise<void> {
    await given(client.POST('/api/v1/cluster/backup/open-sales', { params: { query: { as: 'successor' } } }));
    isAsking = false;
    await reload();
  }
</script>

<section class="note bad" aria-labelledby="replaced-title" data-replaced>
  <h2 id="replaced-title">{t('services.replaced')}</h2>
  <p><Filled text={t('services.replaced.more')} since={when(by.since)} {nodes} /></p>
  <p>{t('services.replaced.next')}</p>
  <p>
    <button class="button" type="button" onclick={() => (isAsking = true)}>
      {t('services.replaced.take_over')}…
    </button>
  </p>
</section>
{#if isAsking}
  <ActionDialog
    title={t('services.replaced.take_over')}
    does={t('services.open.other.do')}
    grave
    run={takeOver}
    onno={() => (isAsking = false)}
  >
    <p><Filled text={t('services.replaced.take_over.more')} {nodes} /></p>
    <label class="check"><input type="checkbox" required />{t('services.open.other.sure')}</label>
  </ActionDialog>
{/if}

<style>
  section.note {
    padding-block: var(--s4);
  }
  p {
    overflow-wrap: anywhere;
  }
</style>
