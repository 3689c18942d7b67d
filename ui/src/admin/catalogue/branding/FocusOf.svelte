<!-- What stays in view of a picture: pointed at on the whole of it, or set by keys, and seen at once in the shapes that pages cut. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { tell } from 'texts:admin';

  type Crop = { name?: string; ratio: number };
  /** With `onset` the page saves it when the time has come. */
  let { image = $bindable(), crops = [{ ratio: 1.91 }, { ratio: 2 / 3 }], onset }: { image: Schemas['EventImage']; crops?: readonly Crop[]; onset?: (to: Schemas['Focus']) => void } = $props();
  const MIDDLE = { x: 50, y: 50 };
  const focus = $derived(image.focus ?? MIDDLE);
  const position = $derived(`${focus.x}% ${focus.y}%`);
  const file = $derived(image.files?.[0]);
  const work = new Work();

  const set = (to: Schemas['Focus']) =>
    work.do(async () => {
      if (onset) return onset(to);
      const path = { image: image.image };
      const changed = await given(client.PATCH('/api/v1/images/{image}', { params: { path }, body: { focus: to } }));
      image = { ...image, focus: changed.focus, colors: changed.colors };
    });
  function point(event: MouseEvent): void {
    const box = (event.currentTarget as HTMLElement).getBoundingClientRect();
    const percent = (at: number, from: number, size: number) => Math.round(Math.min(Math.max((at - from) / size, 0), 1) * 100);
    // A click by keys has no place.
    if (event.detail) void set({ x: percent(event.clientX, box.left, box.width), y: percent(event.clientY, box.top, box.height) });
  }
</script>

{#if file}
  <fieldset class="stack" data-focus={position}>
    <legend>{tell('focus')}</legend>
    <p class="small dim">{tell('focus.hint')}</p>
    <div class="row shapes">
      <!-- The two fields below do the same by keys. -->
      <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
      <div class="whole" onclick={point}><img src={file.url} alt="" /><span class="at" style:inset-inline-start="{focus.x}%" style:inset-block-start="{focus.y}%"></span></div>
      {#each crops as { name, ratio } (ratio)}
        <figure><img src={file.url} alt="" style:object-position={position} style:aspect-ratio={ratio} />{#if name}<figcaption class="small dim">{name}</figcaption>{/if}</figure>
      {/each}
    </div>
    <label class="field"><span>{tell('focus.x')}</span><input type="range" max="100" value={focus.x} disabled={work.busy} onchange={(e) => set({ ...focus, x: e.currentTarget.valueAsNumber })} /></label>
    <label class="field"><span>{tell('focus.y')}</span><input type="range" max="100" value={focus.y} disabled={work.busy} onchange={(e) => set({ ...focus, y: e.currentTarget.valueAsNumber })} /></label>
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </fieldset>
{/if}

<style>
  .shapes { align-items: flex-start; }
  .whole { position: relative; cursor: crosshair; }
  .whole img { display: block; max-block-size: 14rem; inline-size: auto; }
  .at { position: absolute; inline-size: 1.25rem; block-size: 1.25rem; border: 3px solid #ffffff; border-radius: 50%; box-shadow: 0 0 0 2px #21141a; transform: translate(-50%, -50%); pointer-events: none; }
  figure { margin: 0; }
  figure img { block-size: 8rem; inline-size: auto; object-fit: cover; }
  img { max-inline-size: 100%; border-radius: var(--r-paper); }
</style>
