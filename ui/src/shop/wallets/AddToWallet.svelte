<!-- Buttons that add a ticket, or a season ticket's card, to the wallets that its organization offers. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { tell } from 'texts:wallet';

  let { ticket, wallets, headers }: { ticket: string; wallets: Schemas['WalletName'][]; headers: Record<string, string> } = $props();
  const work = new Work();
  const add = (wallet: Schemas['WalletName']) => work.do(async () => {
    const { url } = await (ticket.startsWith('stk_')
      ? given(client.POST('/api/v1/season-tickets/{season_ticket}/passes', { params: { path: { season_ticket: ticket } }, headers, body: { wallet } }))
      : given(client.POST('/api/v1/tickets/{ticket}/passes', { params: { path: { ticket } }, headers, body: { wallet } })));
    location.assign(url);
  });
</script>

<p class="row no-print">
  {#each wallets as wallet (wallet)}<button class="button" type="button" disabled={work.busy} onclick={() => add(wallet)}>{tell(`wallet.add.${wallet}`)}</button>{/each}
</p>
{#if work.problem}<ProblemBox problem={work.problem} />{/if}
