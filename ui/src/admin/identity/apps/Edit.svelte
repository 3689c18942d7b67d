<!-- One connected app, registered or changed. Its secret is shown once, right after it was registered; nothing keeps it. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { problemOf } from '$lib/api/problem';
  import { store, stored, visit } from '$lib/api/storage';
  import { list } from '$lib/i18n/format';
  import { Work } from '$lib/components/work.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { merge } from '$admin/kit/merge';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { tell } from 'texts:admin';
  import { type App, bodyOf, type Draft, draftOf, EMPTY, type Wrong } from './app';
  import Secret from './Secret.svelte';
  import { word } from 'texts:admin-apps';

  let { id }: { id: string } = $props();
  const isNew = $derived(id === 'new');
  const KEPT = $derived(`usher.app.${id}`);
  const SCOPES = ['read', 'catalogue', 'sell', 'scan', 'keys', 'members', 'audit'] as const;

  const work = new Work();
  let draft: Draft = $state({ ...EMPTY });
  let before: Draft = $state.raw(EMPTY);
  let version = '';
  let [ready, shown, saved, both] = $state([false, false, false, false]);
  let made: App | undefined = $state.raw();
  let form: HTMLFormElement | undefined = $state();

  const now = $derived(bodyOf(draft));
  const wrong: Wrong = $derived(shown ? now.wrong : {});
  const dirty = $derived(JSON.stringify(draft) !== JSON.stringify(before));

  async function read(): Promise<Draft> {
    const asked = client.GET('/api/v1/clients/{client}', { params: { path: { client: id } } });
    const app = await given(asked);
    version = (await asked).response.headers.get('etag') ?? '';
    return draftOf(app);
  }
  const load = () => work.do(async () => {
    if (!isNew) before = await read();
    const kept = stored<{ draft: Draft; before: Draft; version: string } | undefined>(KEPT, undefined, visit);
    draft = structuredClone(before);
    if (kept) [draft, before, version] = [kept.draft, kept.before, kept.version];
    ready = true;
  });
  void load();
  // What was typed outlives a reload.
  $effect(() => {
    if (!ready) return;
    if (dirty) store(KEPT, { draft, before, version }, visit);
    else visit.set(KEPT);
  });

  async function change(): Promise<void> {
    const asked = client.PATCH('/api/v1/clients/{client}', { params: { path: { client: id } }, headers: { 'if-match': version }, body: now.body });
    try {
      await given(asked);
      version = (await asked).response.headers.get('etag') ?? '';
      before = $state.snapshot(draft) as Draft;
      [saved, shown] = [true, false];
    } catch (error) {
      if (problemOf(error).code !== 'precondition-failed') throw error;
      const theirs = await read();
      draft = merge(before, $state.snapshot(draft) as Draft, theirs).merged;
      [before, both] = [theirs, true];
    }
  }
  const save = (event: SubmitEvent) => {
    event.preventDefault();
    [shown, saved, both] = [true, false, false];
    if (Object.keys(now.wrong).length) return void requestAnimationFrame(() => form?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus());
    void work.do(async () => {
      if (!isNew) return change();
      made = await given(client.POST('/api/v1/clients', { body: { ...now.body, confidential: draft.server } }));
      before = $state.snapshot(draft) as Draft;
    });
  };
</script>

{#snippet addresses(name: 'back' | 'out')}
  <label class="field"><span>{word(`apps.${name}`)}</span>
    <textarea rows="2" autocomplete="off" spellcheck="false" bind:value={draft[name]} aria-invalid={!!wrong[name]} aria-describedby="{name}-wrong"></textarea>
    <span class="hint">{word(`apps.${name}.hint`)}</span>
    {#if wrong[name]}<span class="wrong" id="{name}-wrong">{word('apps.wrong.address', { addresses: list(wrong[name]) })}</span>{/if}</label>
{/snippet}

<Head title={isNew ? word('apps.new') : before.name || word('apps')} back={{ href: '/admin/apps', name: word('apps') }}>
  {#if !made}<button class="button main" form="edit" disabled={work.busy || !ready || (!isNew && !dirty)}>{word(isNew ? 'apps.create' : 'apps.save')}</button>{/if}
</Head>
{#if work.problem}<Refusal problem={work.problem} retry={ready ? undefined : load} />{/if}
{#if saved && !dirty}<div class="note good" role="status"><p>{word('apps.saved')}</p></div>{/if}
{#if both}<div class="note warn" role="alert"><p>{word('apps.both')}</p></div>{/if}
{#if made}<Secret app={made} />
{:else if ready}
  <form class="card narrow" id="edit" bind:this={form} onsubmit={save} novalidate>
    <div class="in stack">
      {#if !isNew}<p class="field"><span>{word('apps.id')}</span><code>{id}</code></p>{/if}
      <label class="field"><span>{word('apps.name')}</span><input maxlength="200" autocomplete="off" bind:value={draft.name} aria-invalid={wrong.name} aria-describedby="name-wrong" />
        <span class="hint">{word('apps.name.hint')}</span>{#if wrong.name}<span class="wrong" id="name-wrong">{word('apps.wrong.name')}</span>{/if}</label>
      {#if isNew}
        <fieldset><legend>{word('apps.runs')}</legend>
          <label class="check"><input type="radio" name="runs" value={true} bind:group={draft.server} /> {word('apps.runs.server')}</label>
          <label class="check"><input type="radio" name="runs" value={false} bind:group={draft.server} /> {word('apps.runs.device')}</label></fieldset>
      {/if}
      <fieldset><legend>{word('apps.may')}</legend>
        {#each SCOPES as scope (scope)}<label class="check"><input type="checkbox" value={scope} bind:group={draft.scopes} aria-invalid={wrong.scopes} /> {tell(`scope.${scope}`)}</label>{/each}
        <p class="small dim">{word('apps.may.hint')}</p>{#if wrong.scopes}<p class="small bad strong">{word('apps.wrong.scopes')}</p>{/if}</fieldset>
      {@render addresses('back')}
      {@render addresses('out')}
    </div>
  </form>
{:else if !work.problem}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}

<style>
  .narrow { max-inline-size: 42rem; }
  fieldset { border: 0; padding: 0; margin: 0; }
  fieldset p { margin: var(--s1) 0 0; }
  legend { font-size: var(--t-xs); font-weight: 600; padding: 0; }
  code, .wrong { overflow-wrap: anywhere; }
</style>
