<!-- The changes besides sales that a restore has lost, to be entered again and ticked off, or repeated by Usher. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import { client, given } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { here } from '$lib/navigation/router.svelte';
  import { count } from '$admin/kit/money/format';
  import { hrefOf, mayOpen } from '$admin/shared/navigation/places';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { viewer } from '$admin/shared/session/session.svelte';
  import { type Change, decide, LISTS, pageOf } from './changes';
  import LostChangeText from './LostChangeText.svelte';
  import type { Search } from '$admin/shared/lost-sales/sales';
  import { t } from 'texts:admin-lost-sales';

  let { search, reload }: { search: Search; reload: () => Promise<void> } = $props();
  const shown = $derived(LISTS.find((one) => one === new URLSearchParams(here.query).get('state')) ?? 'open');
  const list = new Paged<Change>(async (page) => {
    const query = { ...page, state: shown, sort: 'oldest' } as const;
    const found = await given(client.GET('/api/v1/lost-changes', { params: { query } }));
    return { ...found, items: found.items as Change[] };
  });
  /** A row stays where it is after a decision, so that a wrong tick can be taken back. */
  const decided = new SvelteMap<string, Change['state']>();
  const stateOf = (change: Change) => decided.get(change.id) ?? change.state;
  let refused: { id: string; problem: Problem } | undefined = $state.raw();
  let repeats: Change | undefined = $state.raw();
  let ticksAll: Change[] | undefined = $state.raw();
  let sending: Promise<unknown> = Promise.resolve();
  const tickable = $derived(list.items?.filter((change) => stateOf(change) === 'open' && !change.can_repeat) ?? []);

  // Decisions leave the total alone, so the list starts again only when the search finds more.
  const total = $derived(LISTS.reduce((sum, name) => sum + search.changes[name], 0));
  $effect(() => {
    void [total, shown];
    list.items = undefined;
    decided.clear();
    void untrack(() => list.load());
  });

  function setDone(change: Change, isDone: boolean): void {
    const before = stateOf(change);
    decided.set(change.id, isDone ? 'done' : change.waits_for ? 'waiting' : 'open');
    refused = undefined;
    // In turn, so that a tick cannot overtake its undoing.
    sending = sending
      .then(() => decide(change, isDone ? 'done' : 'reopen'))
      .then(reload, (error: unknown) => {
        decided.set(change.id, before);
        refused = { id: change.id, problem: problemOf(error) };
      });
  }
  async function repeat(change: Change, headers: Record<string, string>): Promise<void> {
    await decide(change, 'repeat', headers);
    decided.set(change.id, 'repeated');
    repeats = undefined;
    await tick();
    // The button that had the focus has gone.
    document.getElementById(`repeated-${change.id}`)?.focus();
    await reload();
  }
  async function tickAll(changes: Change[]): Promise<void> {
    for (const change of changes.filter((one) => stateOf(one) === 'open')) {
      if (!ticksAll) break;
      await decide(change, 'done');
      decided.set(change.id, 'done');
    }
    await Promise.all([list.load(), reload()]);
    ticksAll = undefined;
  }
</script>

<section class="card" aria-label={t('lost.tab.changes')}>
  <div class="filters">
    <div class="either">
      {#each LISTS as name (name)}
        <a href="/admin/lost-sales/changes?state={name}" aria-current={name === shown ? 'true' : undefined}>
          {t(`lost.changes.${name}`)} ({count(search.changes[name])})
        </a>
      {/each}
    </div>
    {#if shown === 'open' && search.changes.open}<span class="dim">{t('lost.changes.lead')}</span>{/if}
  </div>
  {#if list.problem}<div class="in"><Refusal problem={list.problem} retry={() => list.load()} /></div>{/if}
  <ul class="plain">
    {#each list.items ?? [] as change (change.id)}
      {const { id } = $derived(change)}
      {const is = $derived(stateOf(change))}
      {const page = $derived(pageOf(change))}
      <li data-change={change.action} data-state={is}>
        <LostChangeText {change} id="deed-{id}" />
        <div class="row">
          {#if is === 'repeated'}
            <span class="tag ok" id="repeated-{id}" tabindex="-1">{t('lost.changes.repeated')}</span>
          {:else}
            {#if is === 'open'}
              <span class="acts">
                {#if change.can_repeat}
                  <button type="button" aria-describedby="deed-{id}" onclick={() => (repeats = change)}>
                    {t('lost.changes.repeat')}…
                  </button>
                {/if}
                {#if mayOpen(page, viewer())}
                  <a href={hrefOf(page)} aria-describedby="deed-{id}">{t('lost.changes.enter')}</a>
                {:else}<span class="dim">{t('lost.changes.ask')}</span>{/if}
              </span>
            {/if}
            <label class="check">
              <input
                type="checkbox"
                aria-describedby="deed-{id}"
                bind:checked={() => is === 'done', (isDone) => setDone(change, isDone)}
              />{t('lost.changes.done')}
            </label>
          {/if}
        </div>
        {#if is === 'waiting' && change.waits_for}
          <p class="note small whole">{t(`lost.changes.waits.${change.waits_for}`)}</p>
        {/if}
        {#if refused?.id === id}<div class="whole"><Refusal problem={refused.problem} /></div>{/if}
      </li>
    {:else}
      {#if list.items}<li class="dim">{t(search.log_read ? 'lost.changes.none' : 'lost.changes.unread')}</li>{/if}
    {/each}
  </ul>
  {#if list.next || tickable.length > 1}
    <footer class="row">
      {#if list.next}<button class="button" type="button" onclick={() => list.more()}>{t('more')}</button>{/if}
      {#if tickable.length > 1}
        <button class="button" type="button" onclick={() => (ticksAll = tickable)}>
          {t('lost.changes.all', { n: tickable.length })}…
        </button>
      {/if}
    </footer>
  {/if}
</section>
{#if repeats}
  {const change = $derived(repeats)}
  {const isErasure = $derived(change.action.endsWith('_erased') || change.action === 'account_deleted')}
  <ActionDialog
    title={t('lost.changes.repeat.title')}
    does={t('lost.changes.repeat')}
    grave={isErasure}
    run={(headers) => repeat(change, headers)}
    onno={() => (repeats = undefined)}
  >
    <LostChangeText {change} />
    <p>{t(isErasure ? 'lost.changes.repeat.erasure' : 'lost.changes.repeat.more')}</p>
  </ActionDialog>
{:else if ticksAll}
  {const changes = $derived(ticksAll)}
  {const does = $derived(t('lost.changes.all', { n: changes.length }))}
  <ActionDialog title={does} {does} run={() => tickAll(changes)} onno={() => (ticksAll = undefined)}>
    <p>{t('lost.changes.all.more')}</p>
  </ActionDialog>
{/if}

<style>
  section {
    margin-block-end: var(--gap);
  }
  li {
    display: grid;
    align-items: start;
    gap: var(--s1) var(--s4);
    padding: var(--s3) var(--s4);
  }
  li:not(:last-child) {
    border-block-end: 1px solid var(--hair);
  }
  li > .row {
    justify-content: space-between;
  }
  .acts {
    flex-wrap: wrap;
    align-items: center;
    margin-inline-start: calc(-1 * var(--s2));
  }
  .acts .dim {
    padding-inline: var(--s2);
    white-space: normal;
  }
  .check {
    margin-inline-start: auto;
  }
  .whole {
    grid-column: 1 / -1;
    max-inline-size: none;
    margin: 0;
  }
  @media (min-width: 62em) {
    li {
      grid-template-columns: minmax(0, 1fr) auto;
    }
  }
</style>
