<!-- Turns notifications on for an order or a place on a waitlist. The browser is never asked before somebody clicks. -->
<script lang="ts">
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { type About, canNotify, notifies, turnOff, turnOn } from './browser';
  import { tell } from 'texts:messages';

  let { about, headers }: { about: About; headers: Record<string, string> } = $props();
  const work = new Work();
  // The page is made anew for each order.
  // svelte-ignore state_referenced_locally
  let now: 'on' | 'off' | 'blocked' | 'not' = $state(notifies(about) ? 'on' : 'off');
  const on = () => work.do(async () => void (now = await turnOn(about, headers)));
  const off = () => work.do(async () => {
    await turnOff(about, headers);
    now = 'off';
  });
</script>

{#if canNotify()}
  <div class="notify row no-print" data-notify={now}>
    <p role="status">{now === 'on' ? tell('messages.push.is') : now === 'blocked' || now === 'not' ? tell(`messages.push.${now}`) : tell('order' in about ? 'messages.push.seats' : 'messages.push.offer')}</p>
    <button class="button small" type="button" disabled={work.busy} onclick={now === 'on' ? off : on}>{tell(now === 'on' ? 'messages.push.off' : 'messages.push.on')}</button>
    {#if work.problem}<ProblemBox problem={work.problem} />{/if}
  </div>
{/if}

<style>
  .notify { gap: var(--s2) var(--s4); margin-block: var(--s4); }
  p { flex: 1 1 16rem; margin: 0; }
</style>
