<!-- Whose address this device has proved, what is known about them, and the way out. -->
<script lang="ts">
  import DataDownloadButton from '$shop/account/DataDownloadButton.svelte';
  import { signOut } from '$shop/account/forget-customer';
  import { say } from '$lib/i18n/words.svelte';
  import CustomerRecordList from '$shop/marketing/CustomerRecordList.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { tell } from 'texts:account';

  let { email, hasAccount }: { email: string; hasAccount: boolean } = $props();
  const work = new Work();
  let showsRecords = $state(false);

  async function leave(): Promise<void> {
    await signOut(hasAccount);
    // Loading the page anew also forgets what only its memory holds.
    location.replace('/find');
  }
</script>

<section class="panel stack" data-signed-in>
  <h2>{tell('account.as')} <span translate="no">{email}</span></h2>
  <div class="row">
    <button class="button" type="button" disabled={work.busy} onclick={() => work.do(leave)}>
      {tell('account.out')}
    </button>
    {#if hasAccount}<a href="/account">{say('account')}</a>{/if}
  </div>
  <p class="small dim">{tell('account.out.more')}</p>
  {#if work.problem}<ProblemBox problem={work.problem} />{/if}
</section>
<details bind:open={showsRecords}>
  <summary>{tell('account.records')}</summary>
  {#if showsRecords}<div class="stack"><CustomerRecordList /></div>{/if}
</details>
<div><DataDownloadButton /></div>

<style>
  span {
    display: block;
  }
  h2 {
    font-size: var(--t-m);
    overflow-wrap: anywhere;
  }
</style>
