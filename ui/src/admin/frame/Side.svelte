<!-- Where staff are, and where they can go: the house, finding, pages by what they are for, and who is signed in. On a phone the most
     used pages are at the thumb, and the rest is behind a button. -->
<script lang="ts">
  import { say } from '../../i18n/words.svelte';
  import { device } from '../../api/storage';
  import Choices from '../../parts/Choices.svelte';
  import { here } from '../../router.svelte';
  import { houses, operates, organization, role, signOut, who, workFor, usesOtherRegister } from '../session.svelte';
  import { tell as tellStaff } from '../words';
  import { allowed, menu, type Place, THUMB } from './places';
  import { letters, setLetters } from './shortcuts.svelte';
  import { tell } from './words';

  let { at, onfind }: { at: string; onfind: () => void } = $props();
  const DENSITIES = ['auto', 'compact', 'comfortable'] as const;
  let density = $state(document.documentElement.dataset.density ?? 'auto');
  /** On a phone: whether all pages are shown. */
  let open = $state(false);
  let side: HTMLElement | undefined = $state();

  const groups = $derived(menu.map(({ group, places }) => ({ group, places: places.filter((place) => allowed(place, role(), operates()) && !(place.word === 'till' && usesOtherRegister())) })).filter(({ places }) => places.length));
  const thumb = $derived(groups.flatMap(({ places }) => places).filter(({ word }) => THUMB.includes(word)));
  /** Of several houses the field below names the one. */
  const house = $derived((houses().length === 1 && houses()[0]?.name) || 'Usher');
  $effect(() => {
    void here.steps;
    open = false;
  });
  $effect(() => {
    if (open) side?.querySelector<HTMLElement>('a, button')?.focus();
  });
  function setDensity(to: string): void {
    density = to;
    device.set('usher.density', to === 'auto' ? undefined : to);
    if (to === 'auto') delete document.documentElement.dataset.density;
    else document.documentElement.dataset.density = to;
  }
</script>

<svelte:window onkeydown={(e) => { if (e.key === 'Escape') open = false; }} />

{#snippet link(place: Place)}
  <a href="/admin{place.word && `/${place.word}`}" aria-current={at === place.word ? 'page' : undefined}>{tellStaff(place.name)}{#if place.key && letters.on}<kbd aria-hidden="true">G {place.key.toUpperCase()}</kbd>{/if}</a>
{/snippet}

<nav class="side" class:open id="side" aria-label={tell('menu')} bind:this={side}>
  <a class="house" href="/admin"><svg viewBox="0 0 32 24" aria-hidden="true"><path fill="currentColor" d="M1 3h30v6a3 3 0 0 0 0 6v6H1v-6a3 3 0 0 0 0-6z" /><path stroke="var(--ground)" stroke-width="2" stroke-dasharray="2 2" d="M21 3v18" /></svg><span>{house}</span></a>
  {#if houses().length > 1}
    <select class="input" aria-label={tellStaff('today.house')} value={organization()} onchange={(e) => workFor(e.currentTarget.value)}>
      {#each houses() as one (one.organization)}<option value={one.organization}>{one.name}</option>{/each}
    </select>
  {/if}
  <button class="button find" type="button" onclick={onfind}>{tell('palette')} <kbd aria-hidden="true">Ctrl K</kbd></button>
  {#each groups as { group, places } (group)}
    <h2>{tell(group)}</h2>
    <ul class="plain">{#each places as place (place.word)}<li>{@render link(place)}</li>{/each}</ul>
  {/each}
  <div class="who">
    <span class="small dim">{who()}</span>
    <button class="button quiet" type="button" onclick={signOut}>{tellStaff('sign.out')}</button>
    <a href="/">{tellStaff('nav.public')}</a>
    <details>
      <summary>{tell('menu.display')}</summary>
      <Choices />
      <label>{tell('menu.density')} <select value={density} onchange={(e) => setDensity(e.currentTarget.value)}>{#each DENSITIES as one (one)}<option value={one}>{tell(`density.${one}`)}</option>{/each}</select></label>
      <label class="check"><input type="checkbox" checked={letters.on} onchange={(e) => setLetters(e.currentTarget.checked)} /> {tell('menu.keys')}</label>
    </details>
  </div>
  <button class="button shut" type="button" onclick={() => (open = false)}>{tell('menu.close')}</button>
</nav>
<nav class="thumb" aria-label={say('nav')}>
  {#each thumb as place (place.word)}{@render link(place)}{/each}
  <button type="button" aria-expanded={open} aria-controls="side" onclick={() => (open = !open)}>{tell('menu.more')}</button>
</nav>

<style>
  .side { position: sticky; inset-block-start: 0; block-size: 100vh; overflow-y: auto; display: flex; flex-direction: column; gap: 1px; padding: var(--s3) var(--s2); border-inline-end: 1px solid var(--hair); background: var(--ground); }
  .house { display: flex; align-items: center; gap: var(--s2); padding: var(--s1) var(--s2); font-weight: 650; text-decoration: none; overflow-wrap: anywhere; }
  .house svg { inline-size: 1.25rem; flex: none; }
  .find { flex: none; justify-content: space-between; inline-size: 100%; margin-block: var(--s2) var(--s1); }
  select.input { text-overflow: ellipsis; margin-block-start: var(--s2); }
  h2 { padding: var(--s3) var(--s2) 2px; font-size: var(--t-xs); font-weight: 400; color: var(--ink-2); }
  li a { display: flex; align-items: center; justify-content: space-between; min-block-size: var(--item); padding: 2px var(--s2); line-height: 1.2; hyphens: auto; border-radius: var(--r-control); text-decoration: none; }
  li a:hover { background: var(--soft); }
  a[aria-current] { background: var(--accent-soft); color: var(--accent-ink); font-weight: 650; }
  li kbd { opacity: 0; }
  li a:is(:hover, :focus-visible) kbd { opacity: 1; }
  .who { margin-block-start: auto; padding: var(--s4) var(--s2) 0; display: grid; justify-items: start; gap: 2px; overflow-wrap: anywhere; }
  .who .button { padding-inline: 0; }
  .who > a { min-block-size: var(--item); display: flex; align-items: center; }
  details { inline-size: 100%; }
  summary { min-block-size: var(--item); }
  details label { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--s2); min-block-size: var(--item); }
  details label > select { border: 0; background: none; font-weight: 600; min-block-size: var(--item); }
  .shut, .thumb { display: none; }
  @media (max-width: 73.75em) { .side { padding: var(--s2) var(--s1); } .side kbd { display: none; } h2 { padding-block-start: 6px; } }
  @media (max-width: 40em) {
    .side { display: none; }
    .side.open { display: flex; position: fixed; inset: 0; z-index: 8; block-size: auto; padding: var(--s4); }
    .side.open .shut { display: flex; position: sticky; inset-block-end: 0; margin-block-start: var(--s4); flex: none; }
    .thumb { display: grid; grid-auto-flow: column; grid-auto-columns: 1fr; position: fixed; inset: auto 0 0; z-index: 6; background: var(--card); border-block-start: 1px solid var(--hair); }
    .thumb > :is(a, button) { display: grid; place-items: center; min-block-size: 3.5rem; padding: 0 2px; border: 0; border-radius: 0; background: none; font-weight: 550; color: var(--ink-2); text-decoration: none; overflow: hidden; }
    .thumb > a[aria-current] { color: var(--accent-ink); box-shadow: inset 0 3px var(--accent); background: none; }
    .thumb kbd { display: none; }
    .thumb > :focus-visible { outline-offset: -3px; }
  }
</style>
