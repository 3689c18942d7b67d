<!-- "My tickets": the orders of this browser and everything of the proved address, and ways to get at others. -->
<script lang="ts">
  import SignInLinkForm from '$domain/account/SignInLinkForm.svelte';
  import { checkSession } from '$shop/account/session';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import MyTicketList from '$shop/my-tickets/MyTicketList.svelte';
  import { t } from 'texts:tickets';

  let { id: _ }: { id: string } = $props();
  const token = $derived(/^#(usl_[\w-]*)/.exec(here.hash)?.[1]);
  /** Following a link changes who is signed in. */
  const session = $derived(token ? undefined : checkSession());
  let link = $state('');
  let wrong = $state(false);

  function open(event: SubmitEvent): void {
    event.preventDefault();
    // A mail filter may have wrapped the link in one of its own.
    const unwrapped = link.replace(/%(?:25)*2f/gi, '/').replace(/%(?:25)*23/g, '#');
    const found = /\/o\/(ord_\w+)(#uht_[\w.-]+)?/.exec(unwrapped);
    wrong = !found;
    if (found) go(`/o/${found[1]}${found[2] ?? ''}`);
  }
</script>

<Title text={t('nav.find')} />
<h1>{t('find.title')}</h1>
{#if token}
  {#await import('$shop/account/SignInLinkLanding.svelte') then { default: FollowLink }}
    {#key token}<FollowLink {token} />{/key}
  {:catch}<ProblemBox problem={{ code: 'unreachable', status: 0 }} retry={() => location.reload()} />{/await}
{:else if session}
  <div class="columns">
    <MyTicketList {session} showsCodes />
    <div class="stack">
      {#await session then { email, hasAccount }}
        {#if email}
          {#await import('$shop/my-tickets/SignedInSection.svelte') then { default: SignedIn }}<SignedIn
              {email}
              {hasAccount}
            />{:catch}{/await}
        {:else}
          <section class="panel">
            <h2>{t('find.mail')}</h2>
            <SignInLinkForm isMain />
          </section>
          <p><a href="/account?next=/find">{t('find.sign_in')}</a></p>
        {/if}
      {/await}
      <details>
        <summary>{t('find.link')}</summary>
        <form class="stack" onsubmit={open} novalidate>
          <div class="field">
            <label for="link">{t('find.link.label')}</label>
            <input
              id="link"
              type="url"
              bind:value={link}
              aria-invalid={wrong}
              aria-describedby={wrong ? 'link-wrong' : undefined}
              autocomplete="off"
            />
            {#if wrong}<span class="wrong" id="link-wrong">{t('find.wrong')}</span>{/if}
          </div>
          <button class="button">{t('find.open')}</button>
        </form>
      </details>
    </div>
  </div>
{/if}

<style>
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s7) var(--s8);
    margin-block: var(--s5) var(--s6);
  }
  @media (min-width: 62rem) {
    .columns {
      grid-template-columns: minmax(0, 2fr) minmax(0, 1fr);
      align-items: start;
    }
  }
  h2 {
    margin-block-end: var(--s4);
  }
</style>
