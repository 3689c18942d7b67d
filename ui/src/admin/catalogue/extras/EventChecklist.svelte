<!-- A list of events to tick. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { has } from '$admin/kit/fold';
  import { t } from 'texts:admin-extras';

  type Props = { title: string; status: string; events: Schemas['Event'][]; chosen: string[] };
  let { title, status, events, chosen = $bindable() }: Props = $props();
  const SEARCH_FROM = 10;
  const atFirst = untrack(() => new Set(chosen));
  let search = $state('');
  const listed = $derived(
    events
      .filter(({ id, state }) => state !== 'archived' || atFirst.has(id))
      .sort((a, b) => Number(atFirst.has(b.id)) - Number(atFirst.has(a.id))),
  );
  const found = $derived(listed.filter(({ title }) => has(title, search)));
  const hasAll = $derived(found.every(({ id }) => chosen.includes(id)));

  function set(ids: string[], isChosen: boolean): void {
    chosen = [...chosen.filter((id) => !ids.includes(id)), ...(isChosen ? ids : [])];
  }
  const toggleAll = () =>
    set(
      found.map(({ id }) => id),
      !hasAll,
    );
</script>

<section class="card">
  <header>
    <h2 id="extra-events">{title}</h2>
    {#if found.length > 1}
      <button class="button quiet push" type="button" onclick={toggleAll}>
        {t(hasAll ? 'setup.extra.events.clear' : 'setup.extra.events.all')}
      </button>
    {/if}
  </header>
  <div class="in stack">
    <p class="small dim" role="status">
      {status}
    </p>
    {#if listed.length >= SEARCH_FROM}
      <input
        class="input"
        type="search"
        aria-label={t('setup.extra.events.search')}
        placeholder={t('setup.extra.events.search')}
        bind:value={search}
        onkeydown={(event) => event.key === 'Enter' && event.preventDefault()}
      />
    {/if}
    <div class="ticks" role="group" aria-labelledby="extra-events">
      {#each found as { id, title } (id)}
        <label class="check">
          <input type="checkbox" bind:checked={() => chosen.includes(id), (isChosen) => set([id], isChosen)} />
          {title}
        </label>
      {/each}
    </div>
  </div>
</section>

<style>
  .ticks {
    display: grid;
    max-block-size: 28rem;
    overflow-y: auto;
    overflow-wrap: anywhere;
  }
</style>
