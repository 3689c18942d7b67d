<!-- The way out of e-mails that nobody needs, from the link in one of them, and back. Opening the page changes nothing. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { say } from '$lib/i18n/words.svelte';
  import { wear } from '$lib/components/brand.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { tell } from 'texts:unsubscribe';

  let { id }: { id: string } = $props();
  const path = $derived({ params: { path: { token: id } } });
  let subscription: Schemas['Subscription'] | undefined = $state.raw();
  /** Whether somebody came back by this very page. */
  let again = $state(false);
  const work = new Work();

  const load = () =>
    work.do(async () => {
      subscription = await given(client.GET('/api/v1/subscriptions/{token}', path));
      void wear(subscription.organization);
    });
  onMount(() => void load());
  const set = (subscribed: boolean) =>
    work.do(async () => {
      subscription = await given(client.PUT('/api/v1/subscriptions/{token}', { ...path, body: { subscribed } }));
      again = subscribed;
    });
  const name = $derived(subscription?.name ?? '');
  const is = $derived(!subscription?.subscribed ? 'done' : again ? 'again' : 'asks');
</script>

<Title text={tell('unsubscribe')} />
{#if subscription}
  {#if is === 'asks'}
    <h1 data-subscribed="true">{tell('unsubscribe.title', { name })}</h1>
    <p class="lead">{tell('unsubscribe.lead', { name })}</p>
  {:else}
    <h1 data-subscribed={subscription.subscribed} aria-live="polite">{tell(`unsubscribe.${is}`)}</h1>
    <p class="lead">{tell(`unsubscribe.${is}.lead`, { name })}</p>
  {/if}
  {#if work.problem}<ProblemBox problem={work.problem} />{/if}
  {#if subscription.subscribed}<button class="button main" type="button" disabled={work.busy} onclick={() => set(false)}>{tell('unsubscribe')}</button>
  {:else}<button class="button" type="button" disabled={work.busy} onclick={() => set(true)}>{tell('unsubscribe.back')}</button>{/if}
{:else if work.problem?.status === 404}
  <h1>{tell('unsubscribe.unknown')}</h1>
  <p class="lead">{tell('unsubscribe.unknown.lead')}</p>
{:else if work.problem}
  <h1>{say('problem.title')}</h1>
  <ProblemBox problem={work.problem} retry={load} />
{:else}
  <div class="skeleton" aria-hidden="true"><div></div></div>
{/if}
