<!-- How a gift voucher was paid for at the desk, so that the payment method can be changed. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import CorrectablePostingList from './CorrectablePostingList.svelte';

  let { gift }: { gift: string } = $props();
  const payments = new Query(
    () => gift,
    (gift) => given(client.GET('/api/v1/gift-vouchers/{gift}/payments', { params: { path: { gift } } })),
  );
  const postings = $derived(payments.value?.items ?? []);
</script>

{#if payments.problem}<Refusal problem={payments.problem} retry={payments.reload} />{/if}
{#if postings.length}<div><CorrectablePostingList {postings} oncorrected={payments.reload} /></div>{/if}
