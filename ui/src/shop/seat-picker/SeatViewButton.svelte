<!-- The view from the chosen seat's section, if the venue has a picture of it. It opens in a sheet. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { t } from 'texts:base';
  import Poster from '$lib/components/Poster.svelte';
  import type { House } from '$domain/seat-map/house';

  let { venue, house, seat }: { venue: string; house: House; seat: number } = $props();
  let views: Schemas['View'][] = $state.raw([]);
  let dialog: HTMLDialogElement | undefined = $state();
  onMount(() => {
    // Nobody misses a picture that they do not know of.
    given(client.GET('/api/v1/venues/{venue}/views', { params: { path: { venue } } })).then(
      (of) => (views = of.views),
      () => undefined,
    );
  });

  const section = $derived(house.sections[house.section[seat] ?? 0]?.name ?? '');
  const plain = (name: string) => name.normalize('NFC').trim().toLocaleLowerCase();
  const picture = $derived(views.find((view) => plain(view.section) === plain(section))?.picture);
</script>

{#if picture}
  <button
    class="round sight"
    type="button"
    aria-label={t('sight', { section })}
    title={t('sight', { section })}
    onclick={() => dialog?.showModal()}
  >
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      <path d="M2 12q10-14 20 0-10 14-20 0m7 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0" />
    </svg>
  </button>
  <dialog class="sheet" bind:this={dialog} aria-labelledby="sight">
    <h2 id="sight">{t('sight', { section })}</h2>
    <Poster image={picture} sizes="(min-width: 64rem) 60rem, 94vw" />
    <form method="dialog"><button class="button">{t('sight.close')}</button></form>
  </dialog>
{/if}

<style>
  .round {
    background: none;
  }
  dialog {
    inline-size: min(60rem, 94vw);
    max-inline-size: none;
    padding: var(--s4);
  }
  dialog :global(img) {
    inline-size: 100%;
    margin-block-end: var(--s4);
    border-radius: var(--r-paper);
  }
</style>
