<!-- On a site with several organizations, leads to this page of one of them. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { problemOf } from '$lib/api/problem';
  import { brandOf } from '$lib/components/brand.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { t } from 'texts:buying';

  let { path, offering }: { path: string; offering: 'takes_donations' | 'sells_memberships' } = $props();
  const EVENTS = 100;
  const PAGES_MAX = 5;

  /** Visitors cannot list organizations, so they are found through their events. */
  async function read(): Promise<Schemas['Brand'][]> {
    const ids: string[] = [];
    let cursor: string | undefined;
    for (let page = 0; page < PAGES_MAX && (!page || cursor); page++) {
      const found = await given(client.GET('/api/v1/search', { params: { query: { limit: EVENTS, cursor } } }));
      ids.push(...found.items.map(({ organization }) => organization));
      cursor = found.next_cursor ?? undefined;
    }
    const houses = await Promise.all([...new Set(ids)].map(brandOf));
    return houses.flatMap((house) => (house?.[offering] ? house : [])).sort((a, b) => a.name.localeCompare(b.name));
  }
  let reading = $state.raw(read());
</script>

{#await reading}
  <div class="skeleton" aria-hidden="true"><div></div></div>
{:then houses}
  <p class="say">{t(houses.length ? 'houses.choose' : 'houses.none')}</p>
  {#each houses as { id, name } (id)}<p><a class="button" href="{path}?of={id}">{name}</a></p>{/each}
  <p><a class="button quiet" href="/">{t('back.programme')}</a></p>
{:catch error}
  <ProblemBox problem={problemOf(error)} retry={() => (reading = read())} />
{/await}
