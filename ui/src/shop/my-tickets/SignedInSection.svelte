<!-- Whose address this device has proved, what is known about them, and the way out. -->
<script lang="ts">
  import DataDownloadButton from '$shop/account/DataDownloadButton.svelte';
  import { signOut } from '$shop/account/forget-customer';
  import SignOutElsewhereButton from '$shop/account/SignOutElsewhereButton.svelte';
  import CustomerRecordList from '$shop/marketing/CustomerRecordList.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { t } from 'texts:account';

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
  <h2>{t('account.as')} <span translate="no">{email}</span></h2>
  <div class="row">
    <button class="button" type="button" disabled={work.busy} onclick={() => work.do(leave)}>
      {t('account.out')}
    </button>
    {#if hasAccount}<a href="/account">{t('account')}</a>{/if}
  </div>
  <p class="small dim">{t('account.out.more')}</p>
  {#if work.problem}<ProblemBox problem={work.problem} />{/if}
  <SignOutElsewhereButton {hasAccount} />
</section>
<details bind:open={showsRecords}>
  <summary>{t('account.records')}</summary>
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
