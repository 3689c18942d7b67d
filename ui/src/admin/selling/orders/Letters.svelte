<!-- Letters about an order: whether they were sent, and sending its tickets anew. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { Work } from '$lib/components/work.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { word } from 'texts:admin-orders';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { type Key as StaffKey, tell } from 'texts:admin';

  let { order, valid }: { order: string; valid: boolean } = $props();
  const params = $derived({ path: { order } });

  let letters: Schemas['OrderLetter'][] = $state.raw([]);
  const work = new Work();

  const doing = (what: () => Promise<unknown>) => work.do(async () => {
    await what();
    letters = await every((query) => given(client.GET('/api/v1/orders/{order}/letters', { params: { ...params, query } })));
  });
  const send = () => doing(() => given(client.POST('/api/v1/orders/{order}/letters', { params })));
  onMount(() => void doing(async () => {}));
</script>

<h2 class="rule">{tell('letters')}</h2>
{#if work.problem}<Refusal problem={work.problem} />{/if}
<ul class="plain" data-letters>
  {#each letters as letter (letter.id)}
    <li><span>{tell(`letter.${letter.detail ?? letter.about}` as StaffKey)} <span class="tag" class:ok={letter.state === 'sent'} class:warn={letter.state === 'failed'}>{letter.state === 'waiting' ? word('order.letter.waiting') : tell(`letters.${letter.state}` as StaffKey)}</span><br /><span class="small dim">{dateTime(letter.settled_at ?? letter.at)} · {letter.to}</span>{#if letter.why}<br />{letter.why}{/if}</span></li>
  {:else}<li class="dim">{tell('letters.none')}</li>{/each}
</ul>
{#if valid && may('sell')}<p><button class="button quiet" type="button" disabled={work.busy} onclick={send}>{tell('letters.send')}</button></p>{/if}

<style>
  li { padding-block: var(--s2); border-block-end: 1px solid var(--hair); overflow-wrap: anywhere; }
</style>
