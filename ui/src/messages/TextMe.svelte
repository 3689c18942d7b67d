<!-- A phone number for whoever waits for tickets, so that an offer also comes by text message. -->
<script lang="ts">
  import { client, given } from '../api/client';
  import { say } from '../i18n/words.svelte';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import { Work } from '../parts/work.svelte';
  import { tell } from './words';

  let { entry, headers, to }: { entry: string; headers: Record<string, string>; to: string | undefined } = $props();
  const work = new Work();
  // The page is made anew for each place on a waitlist.
  // svelte-ignore state_referenced_locally
  let phone = $state(to);
  let typed = $state('');
  const change = (number: string) => work.do(async () => {
    phone = (await given(client.PATCH('/api/v1/waitlist/{entry}/contact', { params: { path: { entry } }, headers, body: { phone: number } }))).phone ?? undefined;
  });
  const add = (event: SubmitEvent) => {
    event.preventDefault();
    void change(typed);
  };
</script>

{#if phone}
  <p role="status">{tell('messages.sms.is', { phone })} <button class="button quiet small" type="button" disabled={work.busy} onclick={() => change('')}>{tell('messages.sms.off')}</button></p>
{:else}
  <form class="row" onsubmit={add}>
    <label class="field"><span>{tell('messages.sms.offer')}</span><input type="tel" inputmode="tel" autocomplete="tel" required maxlength="64" placeholder={say('form.phone')} bind:value={typed} /></label>
    <button class="button" disabled={work.busy}>{tell('messages.sms.on')}</button>
  </form>
{/if}
{#if work.problem?.pointer === '/phone'}<p class="wrong" role="alert">{tell('messages.sms.wrong')}</p>{:else if work.problem}<ProblemBox problem={work.problem} />{/if}

<style>
  form { align-items: end; margin-block: var(--s4); }
  .field { flex: 1 1 14rem; }
</style>
