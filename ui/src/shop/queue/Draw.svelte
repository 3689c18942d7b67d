<!-- Anybody can check a draw: the browser hashes the seed and works out a number's place by itself. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { queued } from '$lib/api/kept';
  import Exact from '$lib/components/Exact.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { Work } from '$lib/components/work.svelte';
  import type { Show } from '$shop/showtimes/show';
  import { hashOf, placeOf } from './draw';
  import { type Queue, readQueue } from './place.svelte';
  import { tell } from 'texts:queue';

  let { show }: { show: Show } = $props();
  const id = untrack(() => show.showtime.id);
  const work = new Work();
  let queue: Queue | undefined = $state.raw();
  let hash = $state(queued(id).hash ?? '');
  let number: number | null = $state(null);
  let isMember = $state(false);
  let done = $state(0);
  let found: { isRight: boolean; text: string }[] = $state.raw([]);
  const people = $derived((isMember ? queue?.draw.members : queue?.draw.public) ?? 0);

  const load = () => work.do(async () => {
    queue = await readQueue(id);
    [number, isMember] = [queue.ticket?.number ?? null, queue.ticket?.line === 'members'];
  });
  void load();

  const check = (event: SubmitEvent) => {
    event.preventDefault();
    const [seed, line, ticket] = [queue?.draw.seed ?? '', isMember ? 'members' : 'public', queue?.ticket];
    [found, done] = [[], 0];
    void work.do(async () => {
      const isSame = (await hashOf(seed)) === (hash.trim().toLowerCase() || queue?.draw.seed_hash);
      const results = [{ isRight: isSame, text: tell(!isSame ? 'draw.seed.wrong' : hash.trim() ? 'draw.seed.right' : 'draw.seed.today') }];
      if (number) {
        const place = await placeOf(seed, line, people, number, (count) => (done = count));
        const told = ticket?.number === number && ticket.line === line ? ticket.place : undefined;
        results.push({ isRight: !told || told === place, text: tell(!told ? 'draw.place' : told === place ? 'draw.place.right' : 'draw.place.wrong', { number, place }) });
      }
      found = results;
    });
  };
</script>

<Title text={tell('fair.check')} />
<h1>{tell('fair.check')}</h1>
<p class="say">{tell('draw.lead', { title: show.event.title })}</p>
{#if work.problem}<ProblemBox problem={work.problem} retry={load} />{/if}
{#if queue}
  <div class="stack draw">
    <p><strong>{tell('draw.hash')}</strong><br /><Exact text={queue.draw.seed_hash} /></p>
    {#if queue.draw.seed}
      <p><strong>{tell('draw.seed')}</strong><br /><Exact text={queue.draw.seed} /></p>
      <p>{tell('draw.how', { n: people })}</p>
      {#if globalThis.crypto?.subtle}
        <form class="stack" onsubmit={check}>
          <label class="field"><span>{tell('draw.noted')}</span><input autocomplete="off" spellcheck="false" bind:value={hash} /></label>
          <label class="field"><span>{tell('draw.number')}</span><input type="number" min="1" bind:value={number} /></label>
          {#if queue.draw.members}<label class="check"><input type="checkbox" bind:checked={isMember} />{tell('draw.members')}</label>{/if}
          <p class="row"><button class="button main" disabled={work.busy}>{tell('draw.check')}</button>{#if work.busy}<progress value={done} max={people || 1} aria-label={tell('draw.check')}></progress>{/if}</p>
        </form>
      {/if}
      <div role="status">{#each found as { isRight, text } (text)}<p class="note {isRight ? 'good' : 'bad'}">{text}</p>{/each}</div>
      <p class="small dim">{tell('draw.command')}<br /><code translate="no">usher --server {location.origin} queue check {id}{hash ? ` --hash ${hash}` : ''}</code></p>
    {:else}
      <p>{tell(queue.draw.members ? 'draw.later.members' : 'draw.later')}</p>
    {/if}
    <p><a href="/q/{id}">{tell('draw.back')}</a></p>
  </div>
{/if}

<style>
  .draw { max-inline-size: 44rem; margin-block-start: var(--s5); overflow-wrap: anywhere; }
</style>
