<!-- The cash that was put into a till or taken out, so that a movement can be reversed. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import CorrectablePostingList from '$admin/selling/corrections/CorrectablePostingList.svelte';
  import { t } from 'texts:admin-corrections';

  let { till, oncorrected }: { till: string; oncorrected: () => void } = $props();
  const movements = new Query(
    () => till,
    (till) => given(client.GET('/api/v1/tills/{till}/movements', { params: { path: { till } } })),
  );
</script>

<section class="card no-print" aria-labelledby="till-movements">
  <header><h2 id="till-movements">{t('correct.movements')}</h2></header>
  <div class="in">
    {#if movements.problem}<Refusal problem={movements.problem} retry={movements.reload} />{/if}
    <CorrectablePostingList
      postings={movements.value?.items ?? []}
      oncorrected={() => {
        void movements.reload();
        oncorrected();
      }}
    />
  </div>
</section>

<style>
  section {
    margin-block-start: var(--gap);
  }
</style>
