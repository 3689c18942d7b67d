<!-- A webhook's address, and the types of changes that it is sent. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { expand, type Group, groups, shorten, typesOf } from './types';
  import { word } from 'texts:admin-webhooks';

  type Body = { url: string; description: string; types: string[] };
  let { webhook, busy, onsave }: { webhook?: Schemas['Webhook']; busy: boolean; onsave: (body: Body) => void } = $props();
  const first = untrack(() => webhook);
  let [url, description] = $state([first?.url ?? '', first?.description ?? '']);
  let types = $state(expand(first?.types ?? ['order.*']));
  let tried = $state(false);

  const ticked = (group: Group) => typesOf(group).filter((type) => types.includes(type)).length;
  function tick(some: string[], on: boolean): void {
    types = [...types.filter((type) => !some.includes(type)), ...(on ? some : [])];
  }
  function save(event: SubmitEvent): void {
    event.preventDefault();
    tried = true;
    if (types.length) onsave({ url, description, types: shorten(types) });
  }
</script>

<form class="card" onsubmit={save}>
  <header><h2>{word('hooks.settings')}</h2></header>
  <div class="in stack">
    <label class="field"><span>{word('hooks.url')}</span><input type="url" required maxlength="2000" autocomplete="off" spellcheck="false" placeholder="https://" bind:value={url} /></label>
    <label class="field"><span>{word('hooks.description')}</span><input maxlength="200" autocomplete="off" bind:value={description} /></label>
    <fieldset><legend>{word('hooks.types')}</legend>
      <div class="groups">
        {#each groups as group (group)}
          {@const all = typesOf(group)}
          <div>
            <label class="check strong"><input type="checkbox" checked={ticked(group) === all.length} indeterminate={ticked(group) > 0 && ticked(group) < all.length} onchange={(event) => tick(all, event.currentTarget.checked)} /> {word(`hooks.of.${group}`)}</label>
            {#each all as type (type)}<label class="check type" translate="no"><input type="checkbox" checked={types.includes(type)} onchange={(event) => tick([type], event.currentTarget.checked)} /> {type}</label>{/each}
          </div>
        {/each}
      </div>
      {#if tried && !types.length}<p class="small bad strong" role="alert">{word('hooks.no.types')}</p>{/if}
    </fieldset>
    <button class="button" class:main={!webhook} disabled={busy}>{word(webhook ? 'hooks.save' : 'hooks.create')}</button>
  </div>
</form>

<style>
  form { max-inline-size: 42rem; }
  fieldset { border: 0; padding: 0; margin: 0; }
  legend { font-size: var(--t-xs); font-weight: 600; padding: 0; }
  .groups { columns: 11rem; }
  .groups > div { break-inside: avoid; padding-block-end: var(--s2); }
  .check { display: flex; }
  .type { padding-inline-start: var(--s4); }
</style>
