<!-- The blocks of a showtime: what is off sale and why, each to be given back. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { type Problem, problemOf } from '$lib/api/problem';
  import type { Area } from '$domain/seat-map/house';
  import Confirm from '$admin/kit/Confirm.svelte';
  import ReleaseTime from '$admin/catalogue/blocks/BlockReleaseTime.svelte';
  import { type Places, placesInBlock } from '$admin/catalogue/blocks/selection';
  import { word } from 'texts:admin-house';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { tell } from 'texts:admin';

  let { showtime, zone, version, areas, blocks = $bindable(), onreleased, onrun, ontime }: { showtime: string; zone: string; version: number; areas: Area[]; blocks: Schemas['Block'][]; onreleased: () => void; onrun: (part: Places) => void; ontime: (part: Places) => void } = $props();
  /** Changes of the house come faster than lists need be read. */
  const READ_EVERY_MS = 2_000;
  const PLACES_SHOWN = 12;

  let asked: Schemas['Block'] | undefined = $state.raw();
  let busy = $state(false);
  let problem: Problem | undefined = $state.raw();
  let waiting: ReturnType<typeof setTimeout> | undefined;
  let read = -READ_EVERY_MS;

  async function load(): Promise<void> {
    read = performance.now();
    try {
      blocks = await every((query) => given(client.GET('/api/v1/showtimes/{showtime}/blocks', { params: { path: { showtime }, query } })));
      problem = undefined;
    } catch (error) {
      problem = problemOf(error);
    }
  }
  $effect(() => {
    void version;
    untrack(() => {
      waiting ??= setTimeout(() => {
        waiting = undefined;
        void load();
      }, Math.max(0, read + READ_EVERY_MS - performance.now()));
    });
  });
  $effect(() => () => clearTimeout(waiting));

  const words = (block: Schemas['Block']) => [...block.places.slice(0, PLACES_SHOWN).map((p) => p.label), ...(block.places.length > PLACES_SHOWN ? ['…'] : []), ...(block.areas ?? []).map((a) => `${a.quantity} × ${areas.find((of) => of.id === a.area)?.name ?? a.area}`)].join(' · ');
  const partOf = (block: Schemas['Block']): Places => ({ reason: block.reason, places: block.places.map(({ id }) => id), areas: block.areas ?? [] });

  function includeOthers(): void {
    if (asked) onrun(partOf(asked));
    asked = undefined;
  }
  async function release(): Promise<void> {
    if (!asked) return;
    busy = true;
    try {
      const block = asked.id;
      await given(client.DELETE('/api/v1/showtimes/{showtime}/blocks/{block}', { params: { path: { showtime, block } } }));
      blocks = blocks.filter((one) => one.id !== block);
      onreleased();
    } catch (error) {
      problem = problemOf(error);
    }
    busy = false;
    asked = undefined;
  }
</script>

<h2 class="rule">{tell('house.blocks')}</h2>
{#if problem}<Refusal {problem} />{/if}
{#if !blocks.length}<p class="dim">{tell('house.blocks.none')}</p>{/if}
<ul class="plain">
  {#each blocks as block (block.id)}
    <li data-block={block.id}><span><strong>{block.reason || tell('house.no.reason')}</strong><br /><span class="small dim">{words(block)}</span><br /><span class="small"><ReleaseTime {block} {zone} /></span></span>
      {#if may('block')}<div class="actions"><button class="button small" type="button" onclick={() => (asked = block)}>{tell('house.release')}</button>{#if placesInBlock(block)}<button class="button small quiet" type="button" onclick={() => ontime(partOf(block))}>{word('blocking.time')}</button>{/if}</div>{/if}</li>
  {/each}
</ul>
{#if asked}
  <Confirm title={tell('house.release.title')} does={tell('house.release')} {busy} onyes={release} onno={() => (asked = undefined)}>
    <p>{tell('house.release.more', { n: placesInBlock(asked), places: words(asked) })}</p>
    {#if may('manage')}<button class="button" type="button" onclick={includeOthers}>{word('blocking.others')}</button>{/if}
  </Confirm>
{/if}

<style>
  .rule { margin-block-start: var(--s5); }
  li { display: flex; justify-content: space-between; gap: var(--s3); align-items: center; padding-block: var(--s2); border-block-end: 1px solid var(--hair); }
  li span { min-inline-size: 0; }
  .actions { display: grid; flex: none; gap: var(--s1); white-space: nowrap; }
</style>
