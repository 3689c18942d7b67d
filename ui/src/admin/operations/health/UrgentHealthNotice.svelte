<!-- On Today, for operators: the urgent health conditions, each with the way to System health. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { sayIf } from '$lib/i18n/words.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { t } from 'texts:admin-health';

  const EVERY_MS = 15_000;
  let titles: string[] = $state.raw([]);

  // Closed sales and a replaced cluster have cards of their own on Today.
  const isShown = ({ urgent, kind }: Schemas['HealthCondition']) =>
    urgent && kind !== 'sales_closed' && kind !== 'cluster_replaced';
  async function load(): Promise<void> {
    const health = await given(client.GET('/api/v1/cluster/health')).catch(() => undefined);
    const all = health?.conditions.filter(isShown).map(({ kind, title }) => sayIf(`system.${kind}`) ?? title);
    if (all) titles = all.filter((title, index) => all.indexOf(title) === index);
  }
  repeat(EVERY_MS, load);
</script>

{#if titles.length}
  <section class="note bad" aria-labelledby="urgent-conditions" data-urgent>
    <h2 id="urgent-conditions">{t('system.attention')}</h2>
    <ul>
      {#each titles as title (title)}<li>{title}</li>{/each}
    </ul>
    <p><a class="button" href="/admin/health">{t('system.details')}</a></p>
  </section>
{/if}

<style>
  section {
    margin-block-end: var(--gap);
    padding-block: var(--s4);
  }
</style>
