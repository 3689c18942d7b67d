<!-- Right of the drawing: numbers of what is chosen, or of what the tool at hand draws next. All that pointers do can be done here. -->
<script lang="ts">
  import type { Drawing } from './drawing.svelte';
  import { areasOf, boxOf, mapAreas, mapSeats, mark, move, paint, partsOf, reletter, renameSection, renumber, rowCalled, toSection, transform } from './edit';
  import { align, bend, centreOf, count, relay, respace, SIDES, spread } from './layout';
  import { readLine, turn } from './line';
  import { layoutOf, numberingOf } from './measure-rows';
  import Field from './Number.svelte';
  import { example, SCHEMES, type Scheme } from './numbering';
  import { ATTRIBUTES, boundsOf } from './plan';
  import { resized, worded, wordsOn } from './shape';
  import { common, titleOf } from './told';
  import { word } from 'texts:admin-plan';

  let { drawing, onadd }: { drawing: Drawing; onadd: () => void } = $props();
  /** Seats that are listed one by one. */
  const LISTED = 200;

  const plan = $derived(drawing.plan);
  const parts = $derived(partsOf(plan, drawing.chosen));
  const areas = $derived(areasOf(plan, drawing.chosen));
  const seats = $derived(parts.flatMap((part) => part.seats));
  const only = $derived(parts.length === 1 && !areas.length ? parts[0] : undefined);
  const area = $derived(areas.length === 1 && !parts.length ? areas[0] : undefined);
  const line = $derived(only && only.seats.length > 1 ? readLine(only.seats) : undefined);
  const layout = $derived(layoutOf(parts, plan.focal));
  const numbering = $derived(numberingOf(parts));
  const box = $derived(boundsOf([...seats, ...areas.flatMap((one) => { const [left, top, right, bottom] = boxOf(one); return [{ x: left, y: top }, { x: right, y: bottom }]; })]));
  const section = $derived(common([...parts.map((part) => plan.sections[part.section]), ...areas.map((one) => plan.sections.find((section) => section.areas.includes(one)))]));
  const category = $derived(common([...seats, ...areas.filter((one) => one.capacity)].map((one) => one.category)));
  const title = $derived(titleOf(plan, drawing.chosen));

  let scheme: Scheme | '' = $derived(numbering?.scheme ?? '');
  let first = $derived(numbering?.first ?? 1);
  let firstRow = $state('A');
  let towards = $state(false);
  const change = (to: typeof plan, kind = '') => drawing.change(to, drawing.chosen, kind);
  const whole = (text: string) => text.split(/[\s,;]+/).map(Number).filter((n) => Number.isInteger(n) && n > 0 && n <= 500);
  const middle = () => ({ x: (box[0] + box[2]) / 2, y: (box[1] + box[3]) / 2 });
  const like = $derived(drawing.block);
  const next = (change: Partial<typeof like>) => (drawing.block = { ...like, ...change });
</script>

{#if drawing.chosen.size && drawing.tool !== 'block'}
  <section aria-labelledby="plan-chosen">
    <h2 id="plan-chosen">{title}</h2>
    <div class="fields">
      {#if area}
        <label class="field whole"><span>{word(area.capacity ? 'plan.name' : 'plan.text')}</span><input maxlength="64" value={area.capacity ? area.name : wordsOn(area)} onchange={(e) => { const text = e.currentTarget.value.trim(); change(mapAreas(plan, drawing.chosen, (one) => (one.capacity ? { ...one, name: text || one.name } : { ...worded(one, text), name: text || one.name }))); }} /></label>
        {#if area.capacity}<Field name={word('plan.capacity')} value={area.capacity} min={1} max={100_000} onset={(capacity) => change(mapAreas(plan, drawing.chosen, (one) => ({ ...one, capacity: Math.round(capacity) })))} />{/if}
        {#if area.extra.shape === 'rectangle'}
          <Field name={word('plan.width')} value={box[2] - box[0]} min={1} onset={(width) => change(mapAreas(plan, drawing.chosen, (one) => resized(one, width, box[3] - box[1])))} />
          <Field name={word('plan.height')} value={box[3] - box[1]} min={1} onset={(height) => change(mapAreas(plan, drawing.chosen, (one) => resized(one, box[2] - box[0], height)))} />
        {/if}
      {:else}
        {#if only}<label class="field"><span>{word('plan.row')}</span><input maxlength="64" value={only.label} onchange={(e) => change(rowCalled(plan, drawing.chosen, e.currentTarget.value.trim()))} /></label>{/if}
        {#if only && only.seats.length === 1}<label class="field"><span>{word('plan.number')}</span><input maxlength="64" value={only.seats[0]?.number} onchange={(e) => { const number = e.currentTarget.value.trim(); change(mapSeats(plan, drawing.chosen, (seat) => ({ ...seat, number }))); }} /></label>
        {:else if only?.whole}<Field name={word('plan.count')} value={only.seats.length} min={1} max={500} onset={(to) => { const now = count(plan, only, Math.round(to)); const row = now.sections[only.section]?.rows.filter((one) => one.label === only.label) ?? []; drawing.change(now, new Set(row.flatMap((one) => one.seats.map((seat) => seat.id)))); }} />{/if}
      {/if}
      <label class="field whole"><span>{word('plan.section')}</span><input maxlength="64" list="plan-sections" value={section?.name ?? ''} onchange={(e) => { const name = e.currentTarget.value.trim(); if (name) change(toSection(plan, drawing.chosen, name)); }} /></label>
      <datalist id="plan-sections">{#each plan.sections as one (one.id)}<option value={one.name}></option>{/each}</datalist>
      {#if seats.length || areas.some((one) => one.capacity)}
        <label class="field whole"><span>{word('plan.category')}</span><select value={category ?? ''} onchange={(e) => change(paint(plan, drawing.chosen, e.currentTarget.value))}>{#if !plan.categories.some((one) => one.name === category)}<option value={category ?? ''}>{word(category === undefined ? 'plan.category.mixed' : 'plan.category.none')}</option>{/if}{#each plan.categories as one (one.name)}<option>{one.name}</option>{/each}</select></label>
      {/if}
    </div>
    {#if section && drawing.chosen.size > 1}
      <details><summary>{word('plan.section.rename')}</summary><label class="field"><span>{word('plan.name')}</span><input maxlength="64" value={section.name} onchange={(e) => e.currentTarget.value.trim() && change(renameSection(plan, section.id, e.currentTarget.value.trim()))} /></label></details>
    {/if}
  </section>
  {#if seats.length > 1}
    <section>
      <h2>{word('plan.numbers')}</h2>
      <div class="fields">
        <label class="field whole"><span>{word('plan.scheme')}</span><select bind:value={scheme}>{#if !numbering}<option value="">{word('plan.scheme.other')}</option>{/if}{#each SCHEMES as one (one)}<option value={one}>{example(one)}</option>{/each}</select></label>
        <Field name={word('plan.first')} value={first} min={1} max={100_000} onset={(to) => (first = Math.round(to))} />
        <button class="button" type="button" disabled={!scheme} onclick={() => scheme && change(renumber(plan, drawing.chosen, scheme, first))}>{word('plan.renumber', { n: seats.length })}</button>
        {#if parts.length > 1}
          <label class="field"><span>{word('plan.row.first')}</span><input maxlength="60" bind:value={firstRow} /></label>
          <button class="button" type="button" disabled={!firstRow.trim()} onclick={() => change(reletter(plan, drawing.chosen, firstRow.trim(), towards))}>{word('plan.reletter', { n: parts.length })}</button>
          <label class="check whole"><input type="checkbox" bind:checked={towards} />{word('plan.towards')}</label>
        {/if}
      </div>
    </section>
  {/if}
  <section>
    <h2>{word('plan.shape')}</h2>
    <div class="fields">
      {#if seats.length > 2}<Field name={word('plan.curve')} value={layout?.curve} min={-350} max={350} onset={(degrees) => change(bend(plan, drawing.chosen, degrees))} />{/if}
      {#if seats.length > 1}<Field name={word('plan.gap')} value={layout?.gap} min={1} max={1_000} onset={(gap) => change(respace(plan, drawing.chosen, { gap }))} />{/if}
      {#if seats.length > 2}
        <label class="field"><span>{word('plan.aisles')}</span><input inputmode="numeric" value={layout?.aisles.join(', ') ?? ''} onchange={(e) => change(respace(plan, drawing.chosen, { aisles: whole(e.currentTarget.value) }))} /></label>
        <Field name={word('plan.aisle.width')} value={layout?.aisleWidth} min={0} max={1_000} onset={(width) => change(respace(plan, drawing.chosen, { width }))} />
        {#if parts.length > 1}<p class="dim small whole">{word('plan.aisles.hint')}</p>{/if}
        {#if layout}
          {@const centre = centreOf(layout.most)}
          <label class="check whole"><input type="checkbox" checked={layout.aisles.includes(centre)} onchange={(e) => change(respace(plan, drawing.chosen, { aisles: e.currentTarget.checked ? [...layout.aisles, centre] : layout.aisles.filter((at) => at !== centre) }))} />{word('plan.aisle.centre')}</label>
        {/if}
      {/if}
      {#if line}<Field name={word('plan.angle')} value={line.angle} min={-180} max={180} onset={(angle) => change(relay(plan, drawing.chosen, (one) => ({ ...one, angle })))} />
      {:else}<Field name={word('plan.turn')} value={0} min={-360} max={360} onset={(degrees) => { const about = middle(); change(transform(plan, drawing.chosen, (point) => turn(point, about, degrees))); }} />{/if}
      <Field name={word('plan.x')} value={box[0]} onset={(x) => change(move(plan, drawing.chosen, x - box[0], 0))} />
      <Field name={word('plan.y')} value={box[1]} onset={(y) => change(move(plan, drawing.chosen, 0, y - box[1]))} />
    </div>
    <div class="row acts-on">
      {#if drawing.chosen.size > 1}
        <button class="button" type="button" onclick={() => { const { x } = middle(); change(transform(plan, drawing.chosen, (point) => ({ x: 2 * x - point.x, y: point.y }))); }}>{word('plan.mirror')}</button>
        <button class="button" type="button" disabled={drawing.chosen.size < 3} onclick={() => change(spread(plan, drawing.chosen))}>{word('plan.spread')}</button>
        <label class="field align"><span>{word('plan.align')}</span><select value="" onchange={(e) => { const side = SIDES.find((one) => one === e.currentTarget.value); e.currentTarget.value = ''; if (side) change(align(plan, drawing.chosen, side)); }}><option value="">{word('plan.align.choose')}</option>{#each SIDES as side (side)}<option value={side}>{word(`plan.align.${side}`)}</option>{/each}</select></label>
      {/if}
    </div>
  </section>
  {#if seats.length}
    <section>
      <h2>{word('plan.special')}</h2>
      {#each ATTRIBUTES as attribute (attribute)}
        {@const n = seats.filter((seat) => seat.attributes.includes(attribute)).length}
        <label class="check"><input type="checkbox" checked={n === seats.length} indeterminate={n > 0 && n < seats.length} onchange={(e) => change(mark(plan, drawing.chosen, attribute, e.currentTarget.checked))} />{word(`plan.special.${attribute}`)}{#if n && n < seats.length}<span class="dim num">{n}</span>{/if}</label>
      {/each}
    </section>
  {/if}
  <section>
    <h2>{word('plan.do')}</h2>
    <div class="row">
      {#if seats.length && !only?.whole}<button class="button" type="button" onclick={() => drawing.widen('row')}>{word('plan.whole.row')}</button>{/if}
      {#if seats.length}<button class="button" type="button" onclick={() => drawing.widen('section')}>{word('plan.whole.section')}</button>{/if}
      <button class="button" type="button" onclick={() => drawing.copyBehind()}>{word(seats.length ? 'plan.copy.behind' : 'plan.copy')}</button>
      <button class="button" type="button" onclick={() => drawing.copy()}>{word('plan.clip')}</button>
      <button class="button stop" type="button" onclick={() => drawing.takeOut()}>{word('plan.remove')}</button>
    </div>
    {#if only && only.seats.length > 1 && only.seats.length <= LISTED}
      <details><summary>{word('plan.single')}</summary><ul class="plain seats">{#each only.seats as seat (seat.id)}<li><button class="button" type="button" aria-label={word('plan.seat.title', { row: only.label, number: seat.number })} onclick={() => drawing.choose([seat.id])}>{seat.number}</button></li>{/each}</ul></details>
    {/if}
  </section>
{:else if drawing.tool === 'select' || drawing.tool === 'paint'}
  <section>
    <h2>{word('plan.plan')}</h2>
    <div class="fields">
      <label class="field whole"><span>{word('plan.name')}</span><input maxlength="200" value={plan.name} onchange={(e) => e.currentTarget.value.trim() && change({ ...plan, name: e.currentTarget.value.trim() })} /></label>
      <p class="dim small whole">{word('plan.focal')}</p>
      <Field name={word('plan.x')} value={plan.focal.x} onset={(x) => change({ ...plan, focal: { ...plan.focal, x } })} />
      <Field name={word('plan.y')} value={plan.focal.y} onset={(y) => change({ ...plan, focal: { ...plan.focal, y } })} />
    </div>
    {#if drawing.canPaste}<button class="button" type="button" onclick={() => drawing.paste()}>{word('plan.paste')}</button>{/if}
    <p class="dim small">{word(drawing.tool === 'paint' ? 'plan.hint.paint' : 'plan.hint.select')}</p>
  </section>
{:else}
  <section>
    <h2>{word(`plan.tool.${drawing.tool}`)}</h2>
    <div class="fields">
      {#if drawing.tool === 'block'}
        <Field name={word('plan.rows')} value={like.rows} min={1} max={500} onset={(rows) => next({ rows: Math.round(rows) })} />
        <label class="field"><span>{word('plan.seats.each')}</span><input inputmode="numeric" value={like.seats.join(', ')} onchange={(e) => next({ seats: whole(e.currentTarget.value).length ? whole(e.currentTarget.value) : like.seats })} /></label>
        <p class="dim small whole">{word('plan.seats.each.hint')}</p>
        <label class="field"><span>{word('plan.row.first')}</span><input maxlength="60" value={like.firstRow} onchange={(e) => next({ firstRow: e.currentTarget.value.trim() || 'A' })} /></label>
        <Field name={word('plan.first')} value={like.first} min={1} max={100_000} onset={(to) => next({ first: Math.round(to) })} />
        <label class="field whole"><span>{word('plan.scheme')}</span><select value={like.scheme} onchange={(e) => next({ scheme: e.currentTarget.value as Scheme })}>{#each SCHEMES as one (one)}<option value={one}>{example(one)}</option>{/each}</select></label>
        <Field name={word('plan.curve')} value={like.bend} min={0} max={180} onset={(bend) => next({ bend })} />
        <Field name={word('plan.gap.rows')} value={like.rowGap} min={1} max={1_000} onset={(rowGap) => next({ rowGap })} />
        <label class="field"><span>{word('plan.aisles')}</span><input inputmode="numeric" value={like.aisles.join(', ')} onchange={(e) => next({ aisles: whole(e.currentTarget.value) })} /></label>
        <Field name={word('plan.aisle.width')} value={like.aisleWidth} min={0} max={1_000} onset={(aisleWidth) => next({ aisleWidth })} />
        <p class="dim small whole">{word('plan.aisles.hint')}</p>
        <label class="check whole"><input type="checkbox" checked={like.hasCentreAisle} onchange={(e) => next({ hasCentreAisle: e.currentTarget.checked })} />{word('plan.aisle.centre')}</label>
      {/if}
      {#if drawing.tool === 'row'}<Field name={word('plan.count')} value={like.seats[0]} min={1} max={500} onset={(seats) => next({ seats: [Math.round(seats)] })} />{/if}
      {#if drawing.tool === 'row' || drawing.tool === 'block'}<Field name={word('plan.gap')} value={like.gap} min={1} max={1_000} onset={(gap) => next({ gap })} />{/if}
      {#if drawing.tool === 'table'}<Field name={word('plan.count')} value={drawing.tableSeats} min={1} max={40} onset={(seats) => (drawing.tableSeats = Math.round(seats))} />{/if}
    </div>
    <p class="dim small">{word(drawing.tool === 'table' || drawing.tool === 'text' ? 'plan.hint.click' : 'plan.hint.draw')}</p>
    <button class="button" type="button" onclick={onadd}>{word('plan.add')}</button>
  </section>
{/if}

<style>
  .fields { grid-template-columns: repeat(2, minmax(0, 1fr)); align-items: end; gap: var(--s2) var(--s3); }
  .whole { grid-column: 1 / -1; }
  .acts-on { margin-block-start: var(--s3); align-items: end; }
  .align { flex: 1 1 100%; }
  .seats { display: flex; flex-wrap: wrap; gap: 2px; }
  .seats .button { min-inline-size: var(--control); padding-inline: var(--s1); }
  p.small { margin-block: var(--s2); }
  .check .num { margin-inline-start: auto; }
</style>
