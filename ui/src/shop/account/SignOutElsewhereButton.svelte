<!-- For a lost device. Without the account's password, only those that signed in by a link can be signed out. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { t } from 'texts:account';

  let { hasAccount, ondone }: { hasAccount: boolean; ondone?: () => Promise<void> } = $props();
  const work = new Work();
  let isDone = $state(false);

  async function signOutOthers(): Promise<void> {
    isDone = false;
    await given(client.DELETE('/api/v1/sessions'));
    isDone = true;
    await ondone?.();
  }
</script>

<div>
  <button class="button" type="button" disabled={work.busy} onclick={() => work.do(signOutOthers)}>
    {t('account.others')}
  </button>
  <p class="small" role="status">{isDone ? t(hasAccount ? 'account.others.done' : 'account.others.links') : ''}</p>
  {#if work.problem}<ProblemBox problem={work.problem} />{/if}
</div>

<style>
  p:not(:empty) {
    margin-block-start: var(--s2);
  }
</style>
