<!-- Where staff are, and where they can go: the house, finding, pages by what they are for, and who is signed in. On a phone the most
     used pages are at the thumb, and the rest is behind a button. -->
<script lang="ts">
  import { say, STAFF_LANGUAGES } from '$lib/i18n/words.svelte';
  import { device } from '$lib/api/storage';
  import Choices from '$lib/components/Choices.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { houses, organization, ownName, role, signOut, viewer, who, workFor } from '$admin/shared/session/session.svelte';
  import { tell as tellStaff } from 'texts:admin';
  import { entriesFor, type Entry, entryAt, GROUPS } from '$admin/shared/navigation/menu';
  import { hrefOf } from '$admin/shared/navigation/places';
  import { letters, setLetters } from '$admin/shared/navigation/shortcuts.svelte';
  import { tell } from 'texts:admin-frame';

  let { address, onfind }: { address: string; onfind: () => void } = $props();
  // Seats can only be released while the session lasts.
  const leave = () => import('$admin/selling/desk/reload').then((desk) => desk.releaseSale()).then(signOut, signOut);
  const THUMB = ['today', 'door', 'orders'];
  const UNGROUPED_MAX = 6;
  const DENSITIES = ['auto', 'compact', 'comfortable'] as const;
  let density = $state(document.documentElement.dataset.density ?? 'auto');
  /** On a phone: whether all pages are shown. */
  let open = $state(false);
  let side: HTMLElement | undefined = $state();
  /** No page waits for the table of help pages. Until it has arrived, the link leads to the manual's contents. */
  let helpFor: ((address: string) => string) | undefined = $state();
  import('$admin/shared/navigation/help').then((help) => (helpFor = help.helpFor), () => undefined);

  const entries = $derived(entriesFor(viewer()));
  const current = $derived(entryAt(address, viewer()));
  const groups = $derived(GROUPS.map((group) => ({ group, members: entries.filter((entry) => entry.group === group) })).filter(({ members }) => members.length));
  const thumb = $derived(entries.length <= THUMB.length ? entries : entries.filter(({ name }) => THUMB.includes(name)));
  const ownRole = $derived(role());
  const house = $derived(houses().find((one) => one.organization === organization())?.name ?? 'Usher');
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

{#snippet link(entry: Entry)}
  <a href={hrefOf(entry.address)} aria-current={entry === current ? 'page' : undefined}>{tellStaff(entry.label)}{#if letters.on}<kbd aria-hidden="true">G {entry.key.toUpperCase()}</kbd>{/if}</a>
{/snippet}

<nav class="side" class:open id="side" aria-label={tell('menu')} bind:this={side}>
  <a class="house" href="/admin"><svg viewBox="0 0 32 24" aria-hidden="true"><path fill="currentColor" d="M1 3h30v6a3 3 0 0 0 0 6v6H1v-6a3 3 0 0 0 0-6z" /><path stroke="var(--ground)" stroke-width="2" stroke-dasharray="2 2" d="M21 3v18" /></svg><span>{house}</span></a>
  {#if houses().length > 1}
    <select class="input" aria-label={tellStaff('audit.of.house')} value="" onchange={(e) => workFor(e.currentTarget.value)}>
      <option value="" disabled hidden>{tell('menu.switch')}</option>
      {#each houses() as one (one.organization)}<option value={one.organization}>{one.name}</option>{/each}
    </select>
  {/if}
  <button class="button find" type="button" onclick={onfind}>{tell('palette')} <kbd aria-hidden="true">Ctrl K</kbd></button>
  <a class="manual" href={helpFor?.(address + here.hash) ?? '/manual/'} target="_blank" title={tell('menu.help.more')}>{tell('menu.help')}<span aria-hidden="true">↗&#xFE0E;</span></a>
  {#each groups as { group, members } (group)}
    {#if entries.length > UNGROUPED_MAX && (group === 'season' || group === 'money')}<h2>{tell(`menu.${group}`)}</h2>{/if}
    <ul class="plain" class:apart={group === 'setup'}>{#each members as entry (entry.name)}<li>{@render link(entry)}</li>{/each}</ul>
  {/each}
  <div class="who">
    <span class="small dim" title={who()}>{ownName()}{#if ownRole}<br />{tellStaff(`member.${ownRole}`)}{/if}</span>
    <button class="button quiet" type="button" onclick={leave}>{tellStaff('sign.out')}</button>
    <a href="/">{tellStaff('nav.public')}</a>
    <details>
      <summary>{tell('menu.display')}</summary>
      <Choices languages={STAFF_LANGUAGES} />
      <label>{tell('menu.density')} <select value={density} onchange={(e) => setDensity(e.currentTarget.value)}>{#each DENSITIES as one (one)}<option value={one}>{tell(`density.${one}`)}</option>{/each}</select></label>
      <label class="check"><input type="checkbox" checked={letters.on} onchange={(e) => setLetters(e.currentTarget.checked)} /> {tell('menu.keys')}</label>
    </details>
  </div>
  <button class="button shut" type="button" onclick={() => (open = false)}>{tell('menu.close')}</button>
</nav>
<nav class="thumb" aria-label={say('nav')}>
  {#each thumb as entry (entry.name)}{@render link(entry)}{/each}
  <button type="button" aria-expanded={open} aria-controls="side" onclick={() => (open = !open)}>{tell('menu.more')}</button>
</nav>

<style>
  .side { position: sticky; inset-block-start: 0; block-size: 100vh; overflow-y: auto; display: flex; flex-direction: column; gap: 1px; padding: var(--s3) var(--s2); border-inline-end: 1px solid var(--hair); background: var(--ground); }
  .house { display: flex; align-items: center; gap: var(--s2); padding: var(--s1) var(--s2); font-weight: 650; text-decoration: none; overflow-wrap: anywhere; }
  .house svg { inline-size: 1.25rem; flex: none; }
  .find { flex: none; justify-content: space-between; inline-size: 100%; margin-block: var(--s2) var(--s1); }
  select.input { text-overflow: ellipsis; margin-block-start: var(--s2); }
  h2 { padding: var(--s3) var(--s2) 2px; font-size: var(--t-xs); font-weight: 400; color: var(--ink-2); }
  li a, .manual { display: flex; align-items: center; justify-content: space-between; min-block-size: var(--item); padding: 2px var(--s2); line-height: 1.2; hyphens: auto; border-radius: var(--r-control); text-decoration: none; }
  li a:hover, .manual:hover { background: var(--soft); }
  .manual { flex: none; color: var(--ink-2); }
  a[aria-current] { background: var(--accent-soft); color: var(--accent-ink); font-weight: 650; }
  li kbd { opacity: 0; margin-inline-start: auto; }
  li a:is(:hover, :focus-visible) kbd { opacity: 1; }
  .who { margin-block-start: auto; padding: var(--s4) var(--s2) 0; display: grid; justify-items: start; gap: 2px; overflow-wrap: anywhere; }
  .apart { margin-block-start: auto; padding-block: var(--s4) var(--s1); border-block-end: 1px solid var(--hair); }
  .apart + .who { margin-block-start: 0; padding-block-start: var(--s2); }
  .who .button { padding-inline: 0; }
  .who > a { min-block-size: var(--item); display: flex; align-items: center; }
  details { inline-size: 100%; }
  summary { min-block-size: var(--item); }
  details label { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--s2); min-block-size: var(--item); }
  details label > select { border: 0; background: none; font-weight: 600; min-block-size: var(--item); }
  .shut, .thumb { display: none; }
  @media (max-width: 73.75em) { .side { padding: var(--s2) var(--s1); } .side kbd, .house svg { display: none; } .house { font-size: var(--t-xs); padding-inline-end: 0; } h2 { padding-block-start: 6px; } }
  @media (max-width: 40em) {
    .side { display: none; }
    .side.open { display: flex; position: fixed; inset: 0; z-index: 8; block-size: auto; padding: var(--s4); }
    .side.open .shut { display: flex; position: sticky; inset-block-end: 0; margin-block-start: var(--s4); flex: none; }
    .thumb { display: grid; grid-auto-flow: column; grid-auto-columns: auto; position: fixed; inset: auto 0 0; z-index: 6; background: var(--card); border-block-start: 1px solid var(--hair); }
    .thumb > :is(a, button) { display: grid; place-items: center; min-block-size: 3.5rem; padding: 0 2px; border: 0; border-radius: 0; background: none; font-weight: 550; color: var(--ink-2); text-decoration: none; overflow: hidden; }
    .thumb > a[aria-current] { color: var(--accent-ink); box-shadow: inset 0 3px var(--accent); background: none; }
    .thumb kbd { display: none; }
    .thumb > :focus-visible { outline-offset: -3px; }
  }
</style>
