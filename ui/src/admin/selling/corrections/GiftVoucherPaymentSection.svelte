<!-- How a gift voucher was paid for at the desk, so that the payment method can be changed. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import Refusal from '$admin/kit/Refusal.svelte';
  import type { Posting } from './correction-effect';
  import CorrectablePostingList from './CorrectablePostingList.svelte';

  let { gift }: { gift: string } = $props();
  let postings: Posting[] = $state.raw([]);
  let problem: Problem | undefined = $state.raw();

  async function load(): Promise<void> {
    try {
      const params = { path: { gift } };
      postings = (await given(client.GET('/api/v1/gift-vouchers/{gift}/payments', { params }))).items;
      problem = undefined;
    } catch (error) {
      problem = problemOf(error);
    }
  }
  $effect(() => void load());
</script>

{#if problem}<Refusal {problem} retry={load} />{/if}
{#if postings.length}<div><CorrectablePostingList {postings} oncorrected={() => void load()} /></div>{/if}
