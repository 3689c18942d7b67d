<!-- Loads and shows one staff page. -->
<script module lang="ts">
  import type { Place } from './places';

  /** A page that has been loaded before is shown without a placeholder in between. */
  const loaded = new WeakMap<Place, Awaited<ReturnType<Place['load']>>>();
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { say } from '../../i18n/words.svelte';
  import { awaitsZone, rereadZone } from '../session.svelte';
  import Head from './Head.svelte';

  let props: { place: Place; id: string } = $props();
  // Read once: a page that is being left must not make requests with the id of the next one.
  const { place, id } = untrack(() => ({ ...props }));
  const loading =
    loaded.get(place) ??
    place.load().then((module) => {
      loaded.set(place, module);
      return module;
    });
  const page = untrack(awaitsZone) ? rereadZone().then(() => loading) : loading;
</script>

{#await page}
  <div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{:then { default: Content }}
  <Content {id} />
{:catch}
  <Head title={say('problem.title')} />
  <button class="button" type="button" onclick={() => location.reload()}>{say('retry')}</button>
{/await}
