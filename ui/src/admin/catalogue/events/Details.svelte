<!-- What kind of event it is, and for whom. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { languageName } from '$lib/i18n/format';
  import { language, say } from '$lib/i18n/words.svelte';
  import Both from './Both.svelte';
  import type { Editing } from './editing.svelte';
  import { once } from './fields';
  import { LANGUAGES } from './languages';
  import { word } from 'texts:admin-event';

  let { editing }: { editing: Editing } = $props();
  const TAGS_MAX = 50;
  let categories: string[] = $state([]);
  let tag = $state('');
  const offered = $derived(LANGUAGES.filter((one) => !editing.fields.languages.includes(one)).map((one) => [one, languageName(one)] as const).sort(([, a], [, b]) => a.localeCompare(b, language())));

  onMount(async () => {
    categories = await given(client.GET('/api/v1/categories')).then(({ items }) => items.sort((a, b) => b.events - a.events).map((one) => one.category), () => []);
  });
  function addTags(): void {
    editing.fields.tags = once([...editing.fields.tags, ...tag.split(/[,;]/)]).slice(0, TAGS_MAX);
    tag = '';
  }
  function typeTag(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.isComposing) return;
    event.preventDefault();
    addTags();
  }
</script>

{#snippet chosen(list: string[], name: (one: string) => string, without: (one: string) => void)}
  {#if list.length}<ul class="plain chosen">{#each list as one (one)}<li><span>{name(one)}</span><button type="button" aria-label={word('event.without', { name: name(one) })} onclick={() => without(one)}>✕</button></li>{/each}</ul>{/if}
{/snippet}

<section class="card">
  <header><h2>{word('event.details')}</h2></header>
  <div class="in fields">
    <div class="field"><label for="event-category">{word('event.category')}</label>
      <input id="event-category" list="event-categories" maxlength="64" autocomplete="off" bind:value={editing.fields.category} aria-describedby="event-category-hint" />
      <datalist id="event-categories">{#each categories as one (one)}<option value={one}></option>{/each}</datalist>
      <span class="hint" id="event-category-hint">{word('event.category.hint')}</span>
      <Both {editing} field="category" /></div>
    <div class="field"><label for="event-age_limit">{word('event.age_limit')}</label>
      <input id="event-age_limit" class="few" type="number" min="0" max="99" step="1" inputmode="numeric" value={editing.fields.age_limit ?? ''} oninput={(e) => (editing.fields.age_limit = Math.min(Math.max(Math.round(e.currentTarget.valueAsNumber) || 0, 0), 99) || null)} aria-describedby="event-age-hint" />
      <span class="hint" id="event-age-hint">{word('event.age_limit.hint')}</span>
      <Both {editing} field="age_limit" /></div>
    <div class="field"><label for="event-intervals">{word('event.intervals')}</label>
      <select id="event-intervals" bind:value={editing.fields.intervals}>
        <option value={null}>{word('event.intervals.unsaid')}</option>
        {#each { length: 10 }, n (n)}<option value={n}>{say(n ? 'intervals' : 'intervals.none', { n })}</option>{/each}
      </select>
      <Both {editing} field="intervals" /></div>
    <div class="field"><label for="event-languages">{word('event.languages')}</label>
      {@render chosen(editing.fields.languages, languageName, (one) => (editing.fields.languages = editing.fields.languages.filter((other) => other !== one)))}
      <select id="event-languages" value="" onchange={(e) => { editing.fields.languages = [...editing.fields.languages, e.currentTarget.value]; e.currentTarget.value = ''; }}>
        <option value="">{word('event.languages.add')}</option>
        {#each offered as [one, name] (one)}<option value={one}>{name}</option>{/each}
      </select>
      <Both {editing} field="languages" /></div>
    <div class="field"><label for="event-tags">{word('event.tags')}</label>
      {@render chosen(editing.fields.tags, (one) => one, (one) => (editing.fields.tags = editing.fields.tags.filter((other) => other !== one)))}
      <input id="event-tags" maxlength="64" autocomplete="off" enterkeyhint="done" bind:value={tag} onkeydown={typeTag} onblur={addTags} aria-describedby="event-tags-hint" />
      <span class="hint" id="event-tags-hint">{word('event.tags.hint')}</span>
      <Both {editing} field="tags" /></div>
    <div class="field whole"><label for="event-accessibility">{word('event.accessibility')}</label>
      <textarea id="event-accessibility" rows="3" maxlength="2000" bind:value={editing.fields.accessibility} aria-describedby="event-access-hint"></textarea>
      <span class="hint" id="event-access-hint">{word('event.accessibility.hint')}</span>
      <Both {editing} field="accessibility" /></div>
  </div>
</section>

<style>
  .whole { grid-column: 1 / -1; }
  .field .few { inline-size: 7em; }
  .chosen { display: flex; flex-wrap: wrap; gap: var(--s1); margin-block-end: var(--s2); }
  .chosen li { display: inline-flex; align-items: center; max-inline-size: 100%; padding-inline-start: var(--s2); border-radius: var(--r-control); background: var(--accent-soft); color: var(--accent-ink); font-weight: 550; }
  .chosen li span { min-inline-size: 0; overflow-wrap: anywhere; }
  .chosen button { min-inline-size: var(--item); min-block-size: var(--item); padding: 0; border: 0; background: none; color: inherit; cursor: pointer; }
</style>
