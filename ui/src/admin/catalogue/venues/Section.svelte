<!-- A block of rows in numbers: how many seats, where one walks, what it costs, and what rows and seats are called. -->
<script lang="ts">
  import { addCategory, labelsOf, type Section } from './draft';
  import { about, word } from './words';

  /** `wrong` says what the server says of a field, by its name in what it was asked for. */
  type Props = { of: Section; wrong: (field: string) => string | undefined; onremove?: (() => void) | undefined };
  let { of = $bindable(), wrong, onremove }: Props = $props();
  const NUMBERINGS = ['plain', 'right_to_left', 'odd_even', 'centre_out'] as const;
  const labels = $derived(labelsOf(of));
  const called = $derived(of.name || word('venues.section'));
</script>

{#snippet says(field: string)}{#if wrong(field)}<span class="wrong" role="alert">{wrong(field)}</span>{/if}{/snippet}

<fieldset class="card">
  <legend class="vh">{called}</legend>
  <header><h2>{called}</h2>{#if onremove}<button class="button quiet push" type="button" aria-label={about('venues.remove', called)} onclick={onremove}>{word('venues.remove')}</button>{/if}</header>
  <div class="in stack">
    <div class="fields">
      <label class="field"><span>{word('venues.section.name')}</span><input bind:value={of.name} maxlength="64" aria-invalid={!!wrong('name')} />{@render says('name')}</label>
      <label class="field"><span>{word('venues.rows')}</span><input type="number" min="1" max="500" bind:value={of.rows} aria-invalid={!!wrong('rows')} />{@render says('rows')}</label>
      <label class="field"><span>{word('venues.per.row')}</span><input bind:value={of.seats} aria-invalid={!!wrong('seats')} /><span class="hint">{word('venues.per.row.hint')}</span>{@render says('seats')}</label>
      <label class="field"><span>{word('venues.aisles')}</span><input bind:value={of.aisles} aria-invalid={!!wrong('aisles')} /><span class="hint">{word('venues.aisles.hint')}</span>{@render says('aisles')}</label>
    </div>
    <label class="field"><span>{word('venues.curve', { n: of.curve })}</span><input type="range" min="0" max="180" step="5" bind:value={of.curve} />{@render says('curve_degrees')}</label>
    {#each of.categories as range, c (c)}
      <div class="range">
        <label class="field" class:wide={c === of.categories.length - 1}><span>{word('venues.category')}</span><input bind:value={range.category} maxlength="64" /></label>
        {#if c < of.categories.length - 1}
          <label class="field"><span>{word('venues.to.row')}</span><select value={Math.min(range.to, labels.length)} onchange={(e) => (range.to = Number(e.currentTarget.value))}>{#each labels as label, r (r)}<option value={r + 1}>{label}</option>{/each}</select></label>
        {/if}
        {#if of.categories.length > 1}<button class="button quiet" type="button" aria-label={about('venues.remove', range.category)} onclick={() => of.categories.splice(c, 1)}>{word('venues.remove')}</button>{/if}
      </div>
    {/each}
    {@render says('categories')}
    <button class="button quiet add" type="button" onclick={() => addCategory(of)}>{word('venues.category.add')}</button>
    <label class="field"><span>{word('venues.wheelchairs')}</span><input bind:value={of.wheelchairs} aria-invalid={!!wrong('special')} /><span class="hint">{word('venues.wheelchairs.hint')}</span>{@render says('special')}</label>
    <details open={!!(wrong('first_number') ?? wrong('first_row'))}>
      <summary>{word('venues.names')}</summary>
      <div class="fields">
        <label class="field"><span>{word('venues.numbering')}</span><select bind:value={of.numbering}>{#each NUMBERINGS as one (one)}<option value={one}>{word(`venues.numbering.${one}`)}</option>{/each}</select></label>
        <label class="field"><span>{word('venues.first.seat')}</span><input type="number" min="1" max="100000" bind:value={of.first_number} />{@render says('first_number')}</label>
        <label class="field"><span>{word('venues.labels')}</span><select bind:value={of.labels}><option value="letters">A, B, C</option><option value="numbers">1, 2, 3</option></select></label>
        <label class="field"><span>{word('venues.first.row')}</span><input type="number" min="1" max="10000" bind:value={of.first_row} /><span class="hint">{word('venues.first.row.hint')}</span>{@render says('first_row')}</label>
      </div>
    </details>
  </div>
</fieldset>

<style>
  fieldset { margin: 0; padding: 0; }
  .fields { grid-template-columns: repeat(auto-fit, minmax(min(100%, 9rem), 1fr)); }
  input[type='range'] { inline-size: 100%; min-block-size: var(--item); margin: 0; padding: 0; border: 0; accent-color: var(--accent); }
  .range { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) auto; gap: var(--s3); align-items: end; }
  .wide { grid-column: span 2; }
  .range > :only-child { grid-column: 1 / -1; }
  .add { padding-inline: 0; }
  summary { min-block-size: var(--control); align-content: center; cursor: pointer; font-weight: 550; }
</style>
