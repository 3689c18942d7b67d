<!-- Where Usher has looked for lost sales, and which ones it cannot find. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import Refusal from '$admin/kit/Refusal.svelte';
  import type { Search } from '$admin/shared/lost-sales/sales';
  import { may } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-lost-sales';

  let { search, reload }: { search: Search; reload: () => Promise<void> } = $props();
  const work = new Work();
  const searchAgain = () =>
    work.do(async () => {
      await given(client.POST('/api/v1/lost-sales-search'));
      await reload();
    });
</script>

{#if work.problem}<Refusal problem={work.problem} />{/if}
<section class="card" aria-labelledby="lost-sources">
  <header>
    <h2 id="lost-sources">{t('lost.sources')}</h2>
    {#if may('manage') && search.sources.length}
      <button class="button push" type="button" disabled={work.busy} onclick={searchAgain}>
        {t('lost.search')}
      </button>
    {/if}
  </header>
  <div class="in">
    <ul class="plain">
      {#each search.sources as { kind, read_at: readAt, problem }, index (index)}
        <li data-source={kind}>
          {t(kind === 'backup' ? 'lost.source.backup' : 'lost.source.provider')}
          {#if problem}
            <span class="tag bad">{t('lost.source.failed')}</span>
            <p class="small dim" lang="en">{problem}</p>
          {:else if readAt}
            <span class="tag ok">{t('lost.source.read', { when: dateTime(readAt) })}</span>
          {:else}
            <span class="tag warn">{t('lost.source.reading')}</span>
          {/if}
        </li>
      {:else}
        <li class="strong">{t('lost.sources.none')}</li>
      {/each}
    </ul>
  </div>
</section>

<style>
  section {
    margin-block-end: var(--gap);
    overflow-wrap: anywhere;
  }
  li + li {
    margin-block-start: var(--s1);
  }
  p {
    margin: 0;
  }
</style>
