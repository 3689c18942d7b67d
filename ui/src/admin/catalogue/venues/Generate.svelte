<!-- A seating plan from numbers: rows and seats, aisles, a curve, places to stand; drawn while one types. -->
<script lang="ts">
  import { toldStaff } from '$lib/api/problem';
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { store, stored, visit } from '$lib/api/storage';
  import { Work } from '$lib/components/work.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { type Draft, HALL, type Hall, HALLS, planOf, section } from './draft';
  import SeatingPlanPreview from './SeatingPlanPreview.svelte';
  import Facts from './Facts.svelte';
  import Section from './Section.svelte';
  import Stored from './Stored.svelte';
  import { isAboutPlan, keep, plansOf } from './trial.svelte';
  import { about, word } from './words';

  let { id }: { id: string } = $props();
  /** What is written, of each hall that was begun with. */
  type Written = { hall: Hall; drafts: Partial<Record<Hall, Draft>> };
  const WRITTEN = $derived(`usher.hall.${id}`);

  let venue: Schemas['Venue'] | undefined = $state.raw();
  /** What plans of this venue are called. */
  let names: string[] = $state.raw([]);
  // svelte-ignore state_referenced_locally
  let { hall: last, drafts } = stored<Written>(WRITTEN, { hall: 'block', drafts: {} }, visit);
  let hall: Hall = $state(last);
  let draft: Draft = $state(drafts[last] ?? HALL[last]());
  let done: { plan: Schemas['Plan']; known: boolean } | undefined = $state.raw();
  const work = new Work();
  const asked = $derived(planOf(draft));
  const isVersion = $derived(names.includes(draft.name.trim()));

  const load = () => work.do(async () => {
    venue = await given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue: id } } }));
    names = (await plansOf(id)).map(({ name }) => name);
  });
  onMount(() => void load());
  const send = (body: Schemas['GeneratedPlan'], preview: boolean) =>
    given(client.POST('/api/v1/venues/{venue}/plans/generate', { params: { path: { venue: id }, query: preview ? { preview } : {} }, body }));
  const preview = new Query(() => asked, (body) => send(body, true), { waitMs: 150 });
  const drawn = $derived(preview.value?.preview?.geometry);
  $effect(() => {
    drafts = { ...drafts, [hall]: $state.snapshot(draft) };
    store(WRITTEN, { hall, drafts }, visit);
  });
  /** Begins with another hall; what was written of this one is there again when one comes back. */
  const begin = (to: Hall) => {
    const { name } = draft;
    hall = to;
    draft = { ...(drafts[to] ?? HALL[to]()), name };
  };
  const save = () => work.do(async () => {
    const [body, plan] = [asked, preview.current];
    if (!plan) return;
    done = await keep(id, plan, () => send(body, false));
    visit.set(WRITTEN);
  });
  const again = () => {
    names = [...names, draft.name.trim()];
    [done, drafts] = [undefined, {}];
    draft = HALL[hall]();
  };

  const refused = $derived(isAboutPlan(preview.problem) ? preview.problem : undefined);
  /** What is wrong with a field, which the server names by its pointer. */
  const wrong = (pointer: string): string | undefined => {
    const at = refused?.pointer ?? '';
    return refused && (at === pointer || at.startsWith(`${pointer}/`)) ? toldStaff(refused).replace(`${at}: `, '') : undefined;
  };
  const nowhere = $derived(refused && !/^\/(name|(sections|areas)\/\d+\/(name|rows|seats|first_row|first_number|aisles|curve_degrees|categories|special|capacity|category))/.test(refused.pointer ?? '') ? toldStaff(refused) : undefined);
  const several = $derived(draft.sections.length + draft.areas.length > 1);
</script>

{#snippet says(pointer: string)}{#if wrong(pointer)}<span class="wrong" role="alert">{wrong(pointer)}</span>{/if}{/snippet}

<Head title={word('venues.generate')} sub={venue?.name} back={{ href: '/admin/venues', name: word('venues') }}>
  {#if !done}
    {#if refused}<span class="small bad" id="why">{word('venues.wrong')}</span>{/if}
    <button class="button main" type="button" aria-describedby={refused ? 'why' : undefined} disabled={work.busy || !preview.isCurrent} onclick={save}>{preview.current ? word('venues.store', { n: preview.current.places }) : word('venues.store.none')}</button>
  {/if}
</Head>
{#if work.problem}<Refusal problem={work.problem} retry={venue ? undefined : load} />{/if}
{#if preview.problem && !refused}<Refusal problem={preview.problem} retry={preview.reload} />{/if}

{#if done}
  <Stored {...done} onmore={again} />
{:else}
  <div class="above" role="group" aria-label={word('venues.begin')}>
    <span class="dim">{word('venues.begin')}</span>
    <span class="either">{#each HALLS as one (one)}<button type="button" aria-pressed={hall === one} onclick={() => begin(one)}>{word(`venues.begin.${one}`)}</button>{/each}</span>
  </div>
  <div class="numbers">
    <form class="stack" onsubmit={(e) => e.preventDefault()}>
      <label class="field"><span>{word('venues.plan.name')}</span><input bind:value={draft.name} maxlength="200" aria-invalid={!!wrong('/name')} />{#if isVersion}<span class="hint">{word('venues.version')}</span>{/if}{@render says('/name')}</label>
      {#each draft.sections as of, i (i)}
        <Section bind:of={() => of, (to) => (draft.sections[i] = to)} wrong={(field) => wrong(`/sections/${i}/${field}`)} onremove={several ? () => draft.sections.splice(i, 1) : undefined} />
      {/each}
      {#each draft.areas as of, i (i)}
        {@const called = of.name || word('venues.area')}
        <fieldset class="card">
          <legend class="vh">{called}</legend>
          <header><h2>{called}</h2>{#if several}<button class="button quiet push" type="button" aria-label={about('venues.remove', called)} onclick={() => draft.areas.splice(i, 1)}>{word('venues.remove')}</button>{/if}</header>
          <div class="in fields">
            <label class="field"><span>{word('venues.area.name')}</span><input bind:value={of.name} maxlength="64" />{@render says(`/areas/${i}/name`)}</label>
            <label class="field"><span>{word('venues.capacity')}</span><input type="number" min="1" max="100000" bind:value={of.capacity} />{@render says(`/areas/${i}/capacity`)}</label>
            <label class="field"><span>{word('venues.category')}</span><input bind:value={of.category} maxlength="64" placeholder={of.name} />{@render says(`/areas/${i}/category`)}</label>
          </div>
        </fieldset>
      {/each}
      <p class="row">
        <button class="button" type="button" onclick={() => draft.sections.push(section(word('venues.section.next', { n: draft.sections.length + 1 })))}>{word('venues.section.add')}</button>
        <button class="button" type="button" onclick={() => draft.areas.push({ name: word('venues.area'), capacity: 100, category: '' })}>{word('venues.area.add')}</button>
      </p>
    </form>
    <div class="card drawn">
      {#if nowhere}<p class="note bad" role="alert">{nowhere}</p>{/if}
      {#if drawn}<SeatingPlanPreview plan={drawn} name={draft.name} />{/if}
      {#if preview.current}<div class="in facts"><Facts plan={preview.current} /></div>{/if}
    </div>
  </div>
{/if}

<style>
  .above { align-items: center; }
  .numbers { display: grid; gap: var(--gap); grid-template-columns: minmax(0, 1fr); align-items: start; }
  @media (min-width: 62em) {
    .numbers { grid-template-columns: minmax(20rem, 26rem) minmax(0, 1fr); }
    .drawn { position: sticky; inset-block-start: 4.5rem; }
  }
  /* What one types is seen at once: on a phone the drawing stays above the fields. */
  @media (max-width: 61.99em) { .drawn { order: -1; --drawing: 15rem; } }
  fieldset { margin: 0; padding: 0; }
  .fields { grid-template-columns: repeat(auto-fit, minmax(min(100%, 9rem), 1fr)); }
  .facts { border-block-start: 1px solid var(--hair); }
  .note { margin: var(--s3); }
</style>
