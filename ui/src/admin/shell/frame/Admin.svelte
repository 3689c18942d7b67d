<!-- The frame of the pages for staff: signing in, the navigation, finding, and which page is shown. -->
<script module lang="ts">
  import './admin.css';
  import 'texts:admin';
  import { device } from '$lib/api/storage';
  import { noteFiles } from '$domain/offline/keep-offline';

  noteFiles();
  document.documentElement.classList.add('office');
  const density = device.get('usher.density');
  if (density) document.documentElement.dataset.density = density;
</script>

<script lang="ts">
  import { meta } from '$lib/api/client';
  import { say, STAFF_LANGUAGES } from '$lib/i18n/words.svelte';
  import Choices from '$lib/components/Choices.svelte';
  import { followPages } from '$lib/components/focus.svelte';
  import { go, here, routeOf } from '$lib/navigation/router.svelte';
  import Watch from '$admin/catalogue/showtime-changes/PendingChangeWatcher.svelte';
  import { confirmation } from '$admin/shared/session/password-confirmation.svelte';
  import ConfirmPassword from './PasswordConfirmDialog.svelte';
  import Downloads from './DownloadProgressList.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { entriesFor, homeOf } from '$admin/shared/navigation/menu';
  import NotAllowed from './NotAllowedPage.svelte';
  import Page from './StaffPageLoader.svelte';
  import { hrefOf, mayOpen, placeAt } from '$admin/shared/navigation/places';
  import { listen } from '$admin/shared/navigation/shortcuts.svelte';
  import Side from './Side.svelte';
  import { forgetNames } from '$domain/offline/kept-door';
  import { bringAllIn } from '$admin/door/scanning/late-scans';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { known, may, organization, viewer, works } from '$admin/shared/session/session.svelte';
  import SignIn from './SignIn.svelte';

  const BRING_EVERY_MS = 5_000;

  const address = $derived(routeOf(here.path).id);
  const place = $derived(placeAt(address));
  const house = $derived(organization());
  let online = $state(navigator.onLine);
  let main: HTMLElement | undefined = $state();
  let finding = $state(false);

  followPages(() => main);
  $effect(() => {
    const home = homeOf(viewer());
    if (!address && home) go(hrefOf(home), true);
  });
  // What a door scanned without a network, though nobody opens that door again.
  repeat(BRING_EVERY_MS, async () => {
    await forgetNames(known() && !works()).catch(() => undefined);
    if (works()) await bringAllIn();
  });
  const find = () => (finding = works());
  const key = listen({
    find,
    to: (letter) => {
      const entry = entriesFor(viewer()).find((one) => one.key === letter);
      if (entry) go(hrefOf(entry.address));
      return !!entry;
    },
  });
</script>

<svelte:window ononline={() => (online = true)} onoffline={() => (online = false)} onkeydown={key} />

<a class="skip" href="#main" onclick={(e) => { e.preventDefault(); main?.focus(); }}>{say('skip')}</a>
{#if works()}<Side {address} onfind={find} />{/if}
<div class="page">
  {#if meta('copy').length}<div class="band no-print" role="status"><strong>{say('practice')}</strong> {say('practice.more')}</div>{/if}
  {#if !online}<div class="band" role="status"><strong>{say('offline')}</strong></div>{/if}
  {#if house}{#await import('$admin/finance/payments/TestBand.svelte').catch(() => undefined) then band}{#if band}{#key house}<band.default organization={house} />{/key}{/if}{/await}{/if}
  <main id="main" tabindex="-1" bind:this={main}>
    {#if !known()}
      <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
    {:else if !works()}
      <SignIn />
    {:else if place && mayOpen(address, viewer())}
      {#key here.steps}<Page {place} id={address.split('/')[1] ?? ''} />{/key}
    {:else if place}
      <NotAllowed {place} />
    {:else}
      <Head title={say('notfound.title')} />
    {/if}
    <Downloads />
  </main>
  {#if house && may('manage')}{#key house}<Watch {address} />{/key}{/if}
  {#if known() && !works()}<footer class="foot no-print"><Choices languages={STAFF_LANGUAGES} /></footer>{/if}
</div>
{#if confirmation.answer}<ConfirmPassword purpose={confirmation.purpose} onanswer={confirmation.answer} />{/if}
{#if finding}{#await import('./Palette.svelte') then { default: Palette }}<Palette onclose={() => (finding = false)} />{/await}{/if}

<style>
  main:focus { outline: none; }
  .band { padding: var(--s2) var(--gutter); }
  .foot { padding: var(--s4) var(--gutter); background: none; }
</style>
