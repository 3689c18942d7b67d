<!-- What buyers see from the sections of a venue: a picture for each, as the seating plans name them. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import Poster from '$lib/components/Poster.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import FileField from '$admin/kit/FileField.svelte';
  import { tell } from 'texts:admin-venue';

  let { venue }: { venue: string } = $props();
  // svelte-ignore state_referenced_locally
  const path = { params: { path: { venue } } };
  let sections: string[] = $state.raw([]);
  let views: Schemas['View'][] = $state.raw([]);
  const work = new Work();

  void work.do(async () => {
    const [shown, plans] = await Promise.all([
      given(client.GET('/api/v1/venues/{venue}/views', path)),
      every((query) => given(client.GET('/api/v1/venues/{venue}/plans', { params: { ...path.params, query } }))),
    ]);
    views = shown.views;
    sections = [...new Set([...plans.flatMap((plan) => plan.sections.map((section) => section.name)), ...views.map((view) => view.section)])];
  });
  const save = async (to: Schemas['View'][]) => (views = (await given(client.PUT('/api/v1/venues/{venue}/views', { ...path, body: { views: to } }))).views);
  const others = (section: string) => views.filter((view) => view.section !== section);
  const choose = (section: string, file: File | undefined) => work.do(async () => {
    if (!file) return;
    const image = await given(client.POST('/api/v1/images', { headers: { 'content-type': file.type }, body: file as never, bodySerializer: (body) => body as unknown as BodyInit }));
    await save([...others(section), { section, picture: { image: image.id, alt: tell('views.alt', { section }) } }]);
  });
</script>

<h2 class="rule">{tell('views')}</h2>
<p class="dim">{tell('views.lead')}</p>
{#if work.problem}<Refusal problem={work.problem} />{/if}
<ul class="plain">
  {#each sections as section (section)}
    {@const picture = views.find((view) => view.section === section)?.picture}
    <li class="card">
      {#if picture}<Poster image={picture} sizes="16rem" />{:else}<div class="none dim small">{tell('views.none')}</div>{/if}
      <div class="in stack">
        <FileField label={section} accept="image/jpeg,image/png,image/webp" disabled={work.busy} onchange={(e) => choose(section, e.currentTarget.files?.[0])} />
        {#if picture}<button class="button" type="button" disabled={work.busy} onclick={() => work.do(() => save(others(section)))} aria-label="{tell('views.remove')}: {section}">{tell('views.remove')}</button>{/if}
      </div>
    </li>
  {/each}
</ul>

<style>
  ul { display: grid; gap: var(--gap); grid-template-columns: repeat(auto-fill, minmax(min(100%, 15rem), 1fr)); }
  li { overflow: clip; }
  li :global(img), .none { inline-size: 100%; aspect-ratio: 16 / 9; object-fit: cover; }
  .none { display: grid; place-items: center; background: var(--soft); }
</style>
