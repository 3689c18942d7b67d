<!-- Loads and shows one staff page. -->
<script module lang="ts">
  import { loadPage, type PageModule } from './pages';
  import type { Place } from '$admin/shared/navigation/places';

  /** A page that has been loaded before is shown without a placeholder in between. */
  const loaded = new WeakMap<Place, PageModule>();
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { t } from 'texts:base';
  import { awaitsZone, rereadHouse } from '$admin/shared/session/session.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';

  let props: { place: Place; id: string } = $props();
  // Read once: a page that is being left must not make requests with the id of the next one.
  const { place, id } = untrack(() => ({ ...props }));
  const loading =
    loaded.get(place) ??
    loadPage(place).then((module) => {
      loaded.set(place, module);
      return module;
    });
  const page = untrack(awaitsZone) ? rereadHouse().then(() => loading) : loading;
</script>

{#await page}
  <div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{:then { default: Content }}
  <Content {id} />
{:catch}
  <Head title={t('problem.title')} />
  <button class="button" type="button" onclick={() => location.reload()}>{t('retry')}</button>
{/await}
