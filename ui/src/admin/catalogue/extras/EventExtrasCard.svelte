<!-- On an event's page: the extras that it is offered with. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { readExtras } from './read-extras';
  import { offerWith } from './event-extras';
  import { t } from 'texts:admin-extras';

  let { event, gotUsual }: { event: string; gotUsual: Promise<boolean> } = $props();
  const work = new Work();
  let extras: Schemas['Extra'][] = $state.raw([]);
  let hasUsual = $state(false);
  let queue: Promise<unknown> = Promise.resolve();

  /** Changes wait for each other. The ticks then show what was saved, even after a refusal. */
  function change(request: () => Promise<unknown>): void {
    queue = queue.then(() => work.do(() => request().finally(async () => (extras = await readExtras()))));
  }
  onMount(() => change(async () => (hasUsual = await gotUsual)));
</script>

<section class="card" data-event-extras>
  <header>
    <h2>{t('setup.extras')}</h2>
    {#if extras.length}<a class="button quiet push" href="/admin/extras">{t('setup.extras.all')}</a>{/if}
    <a class={['button', { push: !extras.length }]} href="/admin/extras/new?event={event}">{t('setup.extra.new')}</a>
  </header>
  <div class="in">
    <p class="small dim" role="status">
      {t(hasUsual ? 'setup.extras.usual' : extras.length ? 'setup.extras.tick' : 'setup.extras.none.more')}
    </p>
    {#key work.problem}
      {#each extras.filter(({ events, offered }) => offered || events.includes(event)) as extra (extra.id)}
        <label class="check">
          <input
            type="checkbox"
            checked={extra.events.includes(event)}
            onchange={({ currentTarget: { checked } }) => change(() => offerWith(extra.id, event, checked))}
          />
          {extra.name}
          {#if !extra.offered}<span class="tag">{t('setup.extra.off')}</span>{/if}
        </label>
      {/each}
    {/key}
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </div>
</section>

<style>
  label {
    display: flex;
    overflow-wrap: anywhere;
  }
</style>
