<!-- All that is known of oneself, to take away; and the account's end. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { problemOf, told } from '$lib/api/problem';
  import { say } from '$lib/i18n/words.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Download from './DataDownloadButton.svelte';
  import { tell } from 'texts:account';

  let { account, gone }: { account: Schemas['Account']; gone: () => Promise<void> } = $props();
  let isOpen = $state(false);
  let password = $state('');
  let hasContract = $state(false);
  let end_contracts = $state(false);
  const work = new Work();
  const asks = $derived(work.problem?.reason === 'contract-running');
  $effect(() => { if (asks) hasContract = true; });

  const end = () => work.do(async () => {
    await given(client.POST('/api/v1/account/delete', { body: { password, end_contracts } }));
    await gone();
  });
</script>

<h2>{tell('data')}</h2>
{#if !asks && (work.problem?.code === 'rule-violated' || work.problem?.code === 'conflict')}<div class="note bad" role="alert"><p>{told(work.problem)}</p></div>
{:else if work.problem && !asks}<ProblemBox problem={work.problem} />{/if}
<Download />
<details bind:open={isOpen}>
  <summary>{tell('data.delete')}</summary>
  <p>{tell('data.delete.more')}</p>
  <!-- Only staff need this notice, so customers never load its script and texts. -->
  {#if isOpen && account.organizations.length}
    {#await import('./EndingAccessNotice.svelte') then { default: EndingAccessNotice }}
      {#each account.organizations as house (house.organization)}<EndingAccessNotice user={account.id} {house} />{/each}
    {:catch error}<ProblemBox problem={problemOf(error)} />{/await}
  {/if}
  <form class="stack" onsubmit={(event) => { event.preventDefault(); void end(); }}>
    <label class="field"><span>{say('account.password')}</span><input type="password" autocomplete="current-password" required bind:value={password} /></label>
    {#if asks && work.problem}<p class="note warn" role="alert">{told(work.problem)}</p>{/if}
    {#if hasContract}<label class="check"><input type="checkbox" required bind:checked={end_contracts} />{tell('data.delete.contracts')}</label>{/if}
    <button class="button" disabled={work.busy}>{tell('data.delete')}</button>
  </form>
</details>

<style>
  form { max-inline-size: 32rem; }
</style>
