<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { downloadJson } from '$lib/components/download';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { t } from 'texts:account';

  const work = new Work();
  const download = async () => downloadJson(await given(client.GET('/api/v1/account/data')), 'my-data.json');
</script>

<p>
  <button class="button small" type="button" disabled={work.busy} onclick={() => work.do(download)}>
    {t('data.get')}
  </button>
</p>
<p class="small dim">{t('data.notes')}</p>
{#if work.problem}<ProblemBox problem={work.problem} />{/if}
