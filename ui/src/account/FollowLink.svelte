<!-- Where the e-mailed link leads. It works once and mail scanners run scripts, so it waits for a tap. -->
<script lang="ts">
  import { client, given } from '../api/client';
  import { isKnown } from '../api/kept';
  import { say } from '../i18n/words.svelte';
  import { claimBasket } from '../members/claim';
  import { forgetJoined } from '../members/joined.svelte';
  import { keepMemberToken } from '../members/proof';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import { Work } from '../parts/work.svelte';
  import { go, here, seatsLink } from '../router.svelte';
  import AskForLink from './AskForLink.svelte';
  import { changeAddress } from './session';
  import { takeWayBack } from './way-back';
  import { tell } from 'texts:sign-in';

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
    <p class="note warn" role="alert">{tell('signin.expired')}</p>
    {#if isKnown()}<p><a class="button main" href="/find">{say('nav.find')}</a></p>{/if}
    <AskForLink {showtime} next="/find" isMain={!isKnown()} />
  {:else}
    <p class="say">{tell('signin.stay')}</p>
    {#if work.problem}<ProblemBox problem={work.problem} />{/if}
    <button class="button main" type="button" disabled={work.busy} onclick={() => work.do(follow)}>
      {tell('signin.follow')}
    </button>
  {/if}
</div>

<style>
  div {
    margin-block-end: var(--s6);
  }
</style>
