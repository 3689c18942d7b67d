<!-- The field for words, with suggestions while one types: the ARIA combobox pattern. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { say } from '$lib/i18n/words.svelte';

  type Suggestion = Schemas['Suggestion'];
  let { value, onsearch, onpick }: { value: string; onsearch: (text: string) => void; onpick: (of: Suggestion) => void } = $props();
  /** Between the last key and the question. */
  const PAUSE_MS = 120;

  let typed = $state('');
  let found: Suggestion[] = $state([]);
  let active = $state(-1);
  let open = $state(false);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let asked = 0;
  $effect(() => {
    typed = value;
  });

  function type(text: string): void {
    typed = text;
    active = -1;
    clearTimeout(timer);
    asked += 1;
    const mine = asked;
    if (!text.trim()) {
      open = false;
      if (value) onsearch('');
      return;
    }
    timer = setTimeout(async () => {
      const { items } = await given(client.GET('/api/v1/search/suggestions', { params: { query: { q: text, limit: 8 } } })).catch(() => ({ items: [] }));
      if (mine !== asked) return;
      found = items;
      open = items.length > 0;
    }, PAUSE_MS);
  }

  function pick(at: number): void {
    const of = found[at];
    asked += 1;
    open = false;
    if (of) onpick(of);
  }

  function key(event: KeyboardEvent): void {
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      if (!open) return;
      event.preventDefault();
      const step = event.key === 'ArrowDown' ? 1 : -1;
      active = active < 0 && step < 0 ? found.length - 1 : (active + step + found.length + 1) % (found.length + 1);
      if (active === found.length) active = -1;
    } else if (event.key === 'Escape') {
      if (open) event.preventDefault();
      open = false;
    } else if (event.key === 'Enter') {
      event.preventDefault();
      if (open && active >= 0) return pick(active);
      asked += 1;
      clearTimeout(timer);
      open = false;
      onsearch(typed);
    }
  }
</script>

<div class="combo">
  <label class="vh" for="q">{say('search')}</label>
  <input id="q" type="search" role="combobox" autocomplete="off" spellcheck="false" maxlength="200" placeholder={say('search.hint')} aria-expanded={open} aria-controls="suggestions" aria-autocomplete="list" aria-activedescendant={active >= 0 ? `suggestion-${active}` : undefined} value={typed} oninput={(e) => type(e.currentTarget.value)} onkeydown={key} onblur={() => setTimeout(() => (open = false), 150)} />
  <ul id="suggestions" class="plain" role="listbox" aria-label={say('suggestions')} hidden={!open}>
    {#each found as one, i (one.kind + one.text)}
      <!-- svelte-ignore a11y_click_events_have_key_events: the field has the keys -->
      <li id="suggestion-{i}" role="option" aria-selected={i === active} onpointerdown={(e) => e.preventDefault()} onclick={() => pick(i)}><span>{one.text}</span><span class="dim small">{say(`suggestion.${one.kind}`)}</span></li>
    {/each}
  </ul>
</div>
