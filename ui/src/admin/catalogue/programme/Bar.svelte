<!-- What is looked for, in a month by more than words; and once dates are chosen, at the same height, what can be done with them. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { go } from '$lib/navigation/router.svelte';
  import Actions from '$admin/catalogue/showtime-changes/ShowtimeChangeButtons.svelte';
  import type { Form } from '$admin/catalogue/showtime-changes/change-form';
  import type { Listed } from '$admin/shared/showtimes/programme';
  import { addressOf, type Wanted } from './months';
  import { word } from 'texts:admin-programme';

  type Props = { wanted: Wanted; all: Listed[]; picked: Listed[]; onask: (form: Form) => void; onpublish: () => void; oncopy: () => void; onnone: () => void };
  let { wanted, all, picked, onask, onpublish, oncopy, onnone }: Props = $props();
  const STATES = ['draft', 'on_sale', 'closed', 'postponed', 'cancelled'] as const;
  /** The address changes once somebody stops typing for so long. */
  const PAUSE_MS = 250;

  /** Those that a month has, and the one that is chosen, though it has none here. */
  const among = (of: (date: Listed) => [string, string], now: string) => [...new Map([...(now ? [[now, now] as [string, string]] : []), ...all.map(of)])].sort(([, a], [, b]) => a.localeCompare(b));
  const venues = $derived(among((date) => [date.venue ?? '', date.venue_name], wanted.venue));
  const events = $derived(among((date) => [date.event, date.title], wanted.event));
  let q = $state('');
  $effect(() => {
    const asked = wanted.q;
    untrack(() => { if (asked !== q.trim()) q = asked; });
  });
  let timer: ReturnType<typeof setTimeout> | undefined;
  const ask = (change: Partial<Wanted>, replace = false) => go(addressOf({ ...wanted, ...change }), replace);
  function type(): void {
    clearTimeout(timer);
    timer = setTimeout(() => ask({ q: q.trim() }, true), PAUSE_MS);
  }
</script>

{#snippet choice(name: 'venue' | 'state' | 'event', options: [string, string][])}
  <select class="input" aria-label={word(`programme.${name}`)} value={wanted[name]} onchange={(e) => ask({ [name]: e.currentTarget.value })}><option value="">{word(`programme.any.${name}`)}</option>{#each options as [id, text] (id)}<option value={id}>{text}</option>{/each}</select>
{/snippet}

{#if picked.length}
  <div class="bulk" role="toolbar" aria-label={word('programme.actions')}>
    <strong role="status">{word('programme.chosen', { n: picked.length })}</strong>
    {#if picked.some((date) => date.event_state === 'draft' && date.state !== 'cancelled')}<button class="button main" type="button" onclick={onpublish}>{word('programme.do.publish')}</button>{/if}
    <Actions selected={picked} {onask} />
    {#if picked.some((date) => date.state !== 'cancelled')}<button class="button" type="button" onclick={oncopy}>{word('programme.do.copy')}</button>{/if}
    <button class="button quiet push" type="button" onclick={onnone}>{word('programme.none')} <kbd aria-hidden="true">Esc</kbd></button>
  </div>
{:else}
  <form class="filters" role="search" onsubmit={(e) => { e.preventDefault(); ask({ q: q.trim() }); }}>
    <input class="input" type="search" autocomplete="off" placeholder={word('programme.search')} aria-label={word('programme.search')} bind:value={q} oninput={type} />
    {#if wanted.view !== 'events'}
      {#if venues.length > 1 || wanted.venue}{@render choice('venue', venues)}{/if}
      {@render choice('state', STATES.map((one) => [one, word(`programme.is.${one}`)]))}
      {@render choice('event', events)}
    {/if}
  </form>
{/if}

<style>
  select { max-inline-size: 14rem; min-inline-size: 0; }
  @media (max-width: 40em) { input { flex: 1 1 100%; } select { flex: 1 1 40%; } }
</style>
