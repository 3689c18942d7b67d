<!-- Where the e-mailed link leads. It works once and mail scanners run scripts, so it waits for a tap. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { isKnown } from '$lib/api/kept';
  import { claimBasket } from '$shop/memberships/claim-benefits';
  import { forgetJoined } from '$domain/memberships/joined.svelte';
  import { keepMemberToken } from '$domain/memberships/proof';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go, here, seatsLink } from '$lib/navigation/router.svelte';
  import SignInLinkForm from '$domain/account/SignInLinkForm.svelte';
  import { changeAddress } from './session';
  import { takeWayBack } from '$domain/account/return-path';
  import { t } from 'texts:sign-in';

  let { token }: { token: string } = $props();
  const work = new Work();
  const showtime = /[?&]show=(\w+)/.exec(here.query)?.[1];

  async function follow(): Promise<void> {
    const { email } = await given(client.POST('/api/v1/sign-in-links/follow', { body: { token } }));
    // A member's token would count instead of the address that has just been proved.
    keepMemberToken();
    forgetJoined();
    await changeAddress(email);
    await claimBasket();
    const wayBack = takeWayBack();
    go(showtime ? seatsLink(showtime) : (wayBack ?? '/find'), true);
  }
</script>

<div class="stack">
  {#if work.problem?.status === 404}
    <p class="note warn" role="alert">{t('signin.expired')}</p>
    {#if isKnown()}<p><a class="button main" href="/find">{t('nav.find')}</a></p>{/if}
    <SignInLinkForm {showtime} next="/find" isMain={!isKnown()} />
  {:else}
    <p class="say">{t('signin.stay')}</p>
    {#if work.problem}<ProblemBox problem={work.problem} />{/if}
    <button class="button main" type="button" disabled={work.busy} onclick={() => work.do(follow)}>
      {t('signin.follow')}
    </button>
  {/if}
</div>

<style>
  div {
    margin-block-end: var(--s6);
  }
</style>
