<!-- Says that a restored cluster sells instead of this one, and lets an operator take over again. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { when } from './status-text';
  import { t } from 'texts:admin-services';

  let { by, reload }: { by: Schemas['Successor']; reload: () => Promise<void> } = $props();
  const work = new Work();
  const nodes = $derived(by.nodes.join(', ') || '–');
  let isAsking = $state(false);
  const takeOver = () =>
    work.do(async () => {
      await given(client.POST('/api/v1/cluster/backup/open-sales', { params: { query: { as: 'successor' } } }));
      isAsking = false;
      await reload();
    });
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
  <Confirm
    title={t('services.replaced.take_over')}
    does={t('services.open.other.do')}
    grave
    busy={work.busy}
    onyes={takeOver}
    onno={() => (isAsking = false)}
  >
    <p><Filled text={t('services.replaced.take_over.more')} {nodes} /></p>
    <label class="check"><input type="checkbox" required />{t('services.open.other.sure')}</label>
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </Confirm>
{/if}

<style>
  section.note {
    padding-block: var(--s4);
  }
  p {
    overflow-wrap: anywhere;
  }
</style>
