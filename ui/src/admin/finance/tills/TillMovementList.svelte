<!-- The cash that was put into a till or taken out, so that a movement can be reversed. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import Refusal from '$admin/kit/Refusal.svelte';
  import type { Posting } from '$admin/selling/corrections/correction-effect';
  import CorrectablePostingList from '$admin/selling/corrections/CorrectablePostingList.svelte';
  import { t } from 'texts:admin-corrections';

  let { till, oncorrected }: { till: string; oncorrected: () => void } = $props();
  let postings: Posting[] = $state.raw([]);
  let problem: Problem | undefined = $state.raw();

  async function load(): Promise<void> {
    try {
      postings = (await given(client.GET('/api/v1/tills/{till}/movements', { params: { path: { till } } }))).items;
      problem = undefined;
    } catch (error) {
      problem = problemOf(error);
    }
  }
  $effect(() => void load());
</script>

<section class="card no-print" aria-labelledby="till-movements">
  <header><h2 id="till-movements">{t('correct.movements')}</h2></header>
  <div class="in">
    {#if problem}<Refusal {problem} retry={load} />{/if}
    <CorrectablePostingList
      {postings}
      oncorrected={() => {
        void load();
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
