<!-- Left of the drawing: tools, price categories to paint with, and all sections with their rows, for who finds them by name. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { type Drawing, TOOLS, type Tool } from './drawing.svelte';
  import { addCategory, areaKey, changeCategory, inRow, inSection } from './edit';
  import { freeLabel } from './numbering';
  import { colourOf } from './paper';
  import { rowTold } from './told';
  import { word } from 'texts:admin-plan';

  let { drawing, onreveal, children }: { drawing: Drawing; onreveal: () => void; children: Snippet } = $props();
  /** Colours of new categories. */
  const COLOURS = ['#41107A', '#1878CC', '#0E9A78', '#A83A10', '#A98B00', '#7A4A2B', '#C2417A', '#3B6E22'];
  /** Numbers on the keyboard. */
  const KEYS = 9;

  const tools = Object.keys(TOOLS) as Tool[];
  const counts = $derived.by(() => {
    const found = new Map<string, number>();
    for (const { rows, areas } of drawing.plan.sections) {
      for (const { seats } of rows) for (const { category } of seats) found.set(category, (found.get(category) ?? 0) + 1);
      for (const { category, capacity } of areas) if (capacity) found.set(category, (found.get(category) ?? 0) + capacity);
    }
    return found;
  });
  const sections = $derived(drawing.plan.sections.filter(({ rows, areas }) => rows.length || areas.length));
  let open = $state('');
  const all = (keys: readonly string[]) => keys.length > 0 && keys.every((key) => drawing.chosen.has(key));
  function choose(keys: readonly string[], adds: boolean): void {
    if (adds || drawing.several) drawing.toggle(keys);
    else drawing.choose(keys);
    drawing.tool = 'select';
    onreveal();
  }
  function add(): void {
    const { categories } = drawing.plan;
    const name = freeLabel(`${word('plan.category')} ${categories.length + 1}`, new Set(categories.map((one) => one.name)));
    drawing.change(addCategory(drawing.plan, { name, color: COLOURS[categories.length % COLOURS.length] as string, extra: {} }));
    drawing.brush = categories.length;
  }
  function rename(at: number, name: string): void {
    const category = drawing.plan.categories[at];
    const taken = drawing.plan.categories.some((one, i) => i !== at && one.name.toLowerCase() === name.trim().toLowerCase());
    if (category && name.trim() && !taken) drawing.change(changeCategory(drawing.plan, category.name, { ...category, name: name.trim() }));
  }
</script>

<section>
  <h2>{word('plan.tools')}</h2>
  <ul class="plain beside">
    {#each tools as tool (tool)}<li><button class="tool" type="button" aria-pressed={drawing.tool === tool} onclick={() => (drawing.tool = tool)}>{word(`plan.tool.${tool}`)}<kbd>{TOOLS[tool].toUpperCase()}</kbd></button></li>{/each}
  </ul>
</section>
<section>
  <h2>{word('plan.categories')}</h2>
  <ul class="plain beside">
    {#each drawing.plan.categories as category, i (category.name)}
      <li><button class="tool" type="button" aria-pressed={drawing.brush === i} onclick={() => drawing.paintWith(i)}><span class="swatch" style:--swatch={colourOf(drawing.plan, i)}></span><span class="grow">{category.name}</span><span class="dim num">{counts.get(category.name) ?? 0}</span>{#if i < KEYS}<kbd>{i + 1}</kbd>{/if}</button></li>
    {/each}
  </ul>
  <details>
    <summary>{word('plan.categories.change')}</summary>
    <div class="stack">
      {#each drawing.plan.categories as category, i (i)}
        <div class="row">
          <input class="input" aria-label={word('plan.category.name', { n: i + 1 })} maxlength="64" value={category.name} onchange={(e) => { rename(i, e.currentTarget.value); e.currentTarget.value = drawing.plan.categories[i]?.name ?? ''; }} />
          <button class="button quiet" type="button" aria-label={word('plan.category.remove', { name: category.name })} onclick={() => drawing.change(changeCategory(drawing.plan, category.name))}>×</button>
        </div>
      {/each}
      <button class="button" type="button" onclick={add}>{word('plan.category.add')}</button>
    </div>
  </details>
</section>
<section>
  <h2>{word('plan.sections')}</h2>
  {#if !sections.some(({ rows }) => rows.length)}<p class="dim small">{word('plan.sections.none')}</p>{/if}
  <ul class="plain">
    {#each sections as section (section.id)}
      {@const keys = inSection(section)}
      <li>
        <div class="pair">
          <button class="tool" type="button" aria-pressed={all(keys)} onclick={(e) => choose(keys, e.shiftKey)}><span class="grow">{section.name}</span><span class="dim num">{section.rows.reduce((n, row) => n + row.seats.length, 0) + section.areas.reduce((n, area) => n + area.capacity, 0)}</span></button>
          <button class="button quiet" type="button" aria-expanded={open === section.id} aria-label={word('plan.rows.of', { name: section.name })} onclick={() => (open = open === section.id ? '' : section.id)}>{open === section.id ? '−' : '+'}</button>
        </div>
        {#if open === section.id}
          <ul class="plain rows">
            {#each [...new Set(section.rows.map((row) => row.label))] as label (label)}
              <li><button class="tool" type="button" aria-pressed={all(inRow(section, label))} aria-label={rowTold(section, label)} onclick={(e) => choose(inRow(section, label), e.shiftKey)}>{label || '–'}</button></li>
            {/each}
            {#each section.areas as area (area.id)}<li><button class="tool" type="button" aria-pressed={drawing.chosen.has(areaKey(area))} onclick={(e) => choose([areaKey(area)], e.shiftKey)}>{area.name}</button></li>{/each}
          </ul>
        {/if}
      </li>
    {/each}
  </ul>
</section>
{@render children()}

<style>
  /* Below the drawing there is more width than height. */
  @media (max-width: 61.99em) { .beside { display: grid; grid-template-columns: repeat(auto-fill, minmax(9rem, 1fr)); gap: 0 var(--s4); } }
  .tool { display: flex; justify-content: space-between; align-items: center; gap: var(--s2); inline-size: calc(100% + 1rem); max-inline-size: none; margin-inline: -0.5rem; min-block-size: var(--item); padding: 0.125rem 0.5rem; border: 0; background: none; border-radius: var(--r-control); cursor: pointer; text-align: start; }
  .tool:hover { background: var(--hover); }
  .tool[aria-pressed='true'] { background: var(--accent-soft); color: var(--accent-ink); font-weight: 650; }
  .tool[aria-pressed='true'] :is(.dim, kbd) { color: inherit; }
  .grow { flex: 1; min-inline-size: 0; overflow-wrap: anywhere; }
  .swatch { inline-size: 0.75rem; block-size: 0.75rem; flex: none; border-radius: 2px; background: var(--swatch); border: 1px solid var(--line); }
  .pair { display: flex; align-items: center; gap: var(--s2); }
  .pair > .button { inline-size: var(--item); min-block-size: var(--item); padding: 0; margin-inline-end: -0.5rem; flex: none; }
  .rows { display: flex; flex-wrap: wrap; gap: 2px; padding-block: var(--s1) var(--s2); }
  .rows .tool { inline-size: auto; margin: 0; min-inline-size: var(--item); justify-content: center; border: 1px solid var(--hair); }
  details .row { flex-wrap: nowrap; }
  details input { min-inline-size: 0; flex: 1; }
  details .button.quiet { padding-inline: var(--s2); }
</style>
