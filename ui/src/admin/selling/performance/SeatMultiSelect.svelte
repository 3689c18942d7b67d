<!-- Wraps the seat map, so that many seats can be selected at once: by dragging, or by row. -->
<script lang="ts">
  import { type Snippet, untrack } from 'svelte';
  import type { House } from '$domain/seat-map/house';
  import type { LiveHouse } from '$admin/shared/showtimes/live-house.svelte';
  import { type Point, seatsAt, seatsBetween, wholeRows } from '$admin/catalogue/blocks/selection';
  import { t } from 'texts:admin-house';

  type Props = { house: House; live: LiveHouse; onselect: (seats: number[]) => void; children: Snippet };
  let { house, live, onselect, children }: Props = $props();
  const TOOLS = ['seats', 'rows', 'move'] as const;
  const CLICK_PX = 5;
  /** In a larger house, or with a finger, one has to zoom in before a seat can be hit. */
  const SMALL_HOUSE = 2_000;
  let tool: (typeof TOOLS)[number] = $state(
    untrack(() => house.count) <= SMALL_HOUSE && matchMedia('(pointer: fine)').matches ? 'seats' : 'move',
  );
  let drag: { from: Point; to: Point } | undefined = $state.raw();
  let box: HTMLElement;
  let row: number[] | undefined = $state.raw();

  function pointOf({ clientX, clientY }: PointerEvent): Point {
    const { left, top } = box.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  }
  function start(event: PointerEvent): void {
    const isOnPlan = event.target instanceof Element && event.target.matches('[data-map]');
    if (!isOnPlan || event.button || (tool === 'move' && !event.shiftKey)) return;
    event.stopPropagation();
    event.preventDefault();
    box.setPointerCapture(event.pointerId);
    drag = { from: pointOf(event), to: pointOf(event) };
  }
  function finish(): void {
    const view = live.map?.view();
    if (!drag || !view) return;
    const { from, to } = drag;
    const onPlan = ({ x, y }: Point) => ({ x: (x - view.x) / view.scale, y: (y - view.y) / view.scale });
    // A stroke along a row has no height, and still has to catch the seats that it touches.
    const reach = (house.seat * view.scale) / 2;
    const first = onPlan({ x: Math.min(from.x, to.x) - reach, y: Math.min(from.y, to.y) - reach });
    const last = onPlan({ x: Math.max(from.x, to.x) + reach, y: Math.max(from.y, to.y) + reach });
    const isClick = Math.hypot(to.x - from.x, to.y - from.y) < CLICK_PX;
    const seats = isClick ? seatsAt(house, onPlan(to)) : seatsBetween(house, first, last);
    drag = undefined;
    onselect(tool === 'rows' ? wholeRows(house, seats) : seats);
  }
</script>

<div class="row tools">
  <div class="either" role="group" aria-label={t('selecting')}>
    {#each TOOLS as one (one)}
      <button type="button" aria-pressed={tool === one} onclick={() => (tool = one)}>{t(`selecting.${one}`)}</button>
    {/each}
  </div>
  {#if tool === 'rows'}
    <select class="input" aria-label={t('selecting.row')} bind:value={row}>
      {#each house.sections.flatMap(({ rows }) => rows) as one (one)}
        <option value={one.seats}>
          {t('selecting.row.name', { section: house.sections[one.section]?.name ?? '', row: one.label })}
        </option>
      {/each}
    </select>
    <button class="button" type="button" onclick={() => row && onselect(row)}>{t('selecting.row.do')}</button>
  {:else}<span class="small dim">{t(`selecting.${tool}.hint`)}</span>{/if}
</div>
<div
  class="surface"
  role="presentation"
  bind:this={box}
  onpointerdowncapture={start}
  onpointermove={(event) => (drag &&= { ...drag, to: pointOf(event) })}
  onpointerup={finish}
  onpointercancel={() => (drag = undefined)}
>
  {@render children()}
  {#if drag}
    {const { from, to } = $derived(drag)}
    <i
      style:left="{Math.min(from.x, to.x)}px"
      style:top="{Math.min(from.y, to.y)}px"
      style:width="{Math.abs(to.x - from.x)}px"
      style:height="{Math.abs(to.y - from.y)}px"
    ></i>
  {/if}
</div>

<style>
  .tools {
    margin-block-end: var(--s2);
  }
  select {
    inline-size: auto;
    max-inline-size: 100%;
  }
  .surface {
    position: relative;
    overflow: hidden;
  }
  i {
    position: absolute;
    border: 2px dashed var(--accent);
    pointer-events: none;
  }
</style>
