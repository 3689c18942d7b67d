<!-- The pictures of an event: chosen or dropped, put in order, described, and how pages crop them. The first one is its poster. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf, toldStaff } from '$lib/api/problem';
  import FocusOf from '$admin/catalogue/branding/FocusOf.svelte';
  import { IMAGES_PER_EVENT_MAX } from '$admin/kit/limits';
  import Both from './Both.svelte';
  import type { Editing } from './editing.svelte';
  import { moved, type Picture } from './fields';
  import { fit } from './fit';
  import Order from './Order.svelte';
  import { word } from 'texts:admin-event';

  let { editing }: { editing: Editing } = $props();
  /** As `pages/Event.svelte`, `pages/Browse.svelte` and previews of links cut them. */
  const CROPS = $derived([{ name: word('event.crop.card'), ratio: 4 / 5 }, { name: word('event.crop.wide'), ratio: 1.91 }]);

  const all = $derived(editing.fields.images);
  let uploading: { n: number; all: number } | undefined = $state();
  let refused: { name: string; problem: Problem }[] = $state.raw([]);
  let many = $state(false);
  let over = $state(false);
  let removed: { image: Picture; at: number } | undefined = $state.raw();
  /** Problems that the file itself is. */
  const OF_FILE = ['invalid-image', 'unsupported-media-type'];
  const why = (problem: Problem) => (OF_FILE.includes(problem.code) ? word('event.images.kind') : toldStaff(problem));
  const nameOf = (at: number) => (at ? word('event.picture', { n: at + 1 }) : word('event.poster'));

  async function upload(files: File[]): Promise<void> {
    if (uploading || !files.length) return;
    const room = IMAGES_PER_EVENT_MAX - all.length;
    [refused, many] = [[], files.length > room];
    const chosen = files.slice(0, room);
    for (const [at, file] of chosen.entries()) {
      uploading = { n: at + 1, all: chosen.length };
      try {
        const body = await fit(file);
        const made = await given(client.POST('/api/v1/images', { headers: { 'content-type': body.type || 'application/octet-stream' }, body: body as never, bodySerializer: (sent) => sent as unknown as BodyInit }));
        const { id: image, files: sizes, color, colors, focus } = made;
        editing.fields.images.push({ image, alt: '', files: sizes, color, focus, ...(colors && { colors }) });
      } catch (error) {
        refused = [...refused, { name: file.name, problem: problemOf(error) }];
      }
    }
    uploading = undefined;
  }
  function drop(event: DragEvent): void {
    event.preventDefault();
    over = false;
    void upload([...(event.dataTransfer?.files ?? [])]);
  }
  function remove(at: number): void {
    removed = { image: $state.snapshot(all[at]) as Picture, at };
    editing.fields.images = all.toSpliced(at, 1);
    document.getElementById('event-images')?.focus();
  }
  function undo(): void {
    if (removed) editing.fields.images = all.toSpliced(removed.at, 0, removed.image);
    removed = undefined;
  }
  const paper = $derived(all[0]?.colors);
  /** The ink on dark paper is the same for all events (`tokens.css`). */
  const INK_IN_THE_DARK = '#faf0ee';
  const point = (at: number, focus: Schemas['Focus']) => (editing.fields.images = all.map((one, n) => (n === at ? { ...one, focus } : one)));
</script>

<section class="card" class:over role="group" aria-labelledby="event-images-title" ondragover={(e) => { e.preventDefault(); over = true; }} ondragleave={() => (over = false)} ondrop={drop}>
  <header><h2 id="event-images-title">{word('event.images')}</h2></header>
  {#if all.length}
    <ol class="plain">
      {#each all as image, at (image.image)}
        <li>
          <img class="small-one" src={image.files?.[0]?.url} alt="" style:object-position="{image.focus?.x ?? 50}% {image.focus?.y ?? 50}%" />
          <div class="about">
            <p class="head-of"><strong>{nameOf(at)}</strong><span class="push"><Order name={nameOf(at)} first={at === 0} last={at === all.length - 1} onmove={(by) => (editing.fields.images = moved(all, at, by))} onremove={() => remove(at)} /></span></p>
            <label class="field"><span>{word('event.alt')}</span><input maxlength="400" autocomplete="off" value={image.alt ?? ''} oninput={(e) => (image.alt = e.currentTarget.value)} /><span class="hint">{word('event.alt.hint')}</span></label>
            <details><summary>{word('event.crop')}<span class="vh">: {nameOf(at)}</span></summary><FocusOf {image} crops={CROPS} onset={(to) => point(at, to)} /></details>
          </div>
        </li>
      {/each}
    </ol>
  {/if}
  <div class="in stack">
    {#if paper}
      <div class="papers"><span class="small dim">{word('event.paper')}</span>
        <span class="paper-of" style:background-color={paper.paper} style:color={paper.ink}>{word('event.paper.light')}</span><span class="paper-of" style:background-color={paper.dark_paper} style:color={INK_IN_THE_DARK}>{word('event.paper.dark')}</span></div>
    {:else if !all.length}<p class="dim">{word('event.images.none')}</p>{/if}
    <div class="row">
      <label class="button"><input id="event-images" class="vh" type="file" accept="image/*" multiple disabled={!!uploading || all.length >= IMAGES_PER_EVENT_MAX} onchange={(e) => { void upload([...(e.currentTarget.files ?? [])]); e.currentTarget.value = ''; }} />{word('event.images.choose')}</label>
      <span class="dim">{word('event.images.drop')}</span>
    </div>
    <div role="status" class="told">
      {#if uploading}<p>{word('event.images.uploading', uploading)}</p>{/if}
      {#if removed}<span>{word('event.removed', { name: removed.image.alt || word('event.picture', { n: removed.at + 1 }) })}</span> <button class="button quiet" type="button" onclick={undo}>{word('event.undo')}</button>{/if}
    </div>
    {#if many}<p class="bad" role="alert">{word('event.images.many', { n: IMAGES_PER_EVENT_MAX })}</p>{/if}
    {#each refused as { name, problem }, n (n)}<p class="bad" role="alert">{word('event.images.refused', { name })}. {why(problem)}</p>{/each}
    <Both {editing} field="images" />
  </div>
</section>

<style>
  .over { outline: 2px dashed var(--accent); outline-offset: -2px; }
  li { display: flex; flex-wrap: wrap; gap: var(--s4); padding: var(--s4); border-block-end: 1px solid var(--hair); }
  .small-one { inline-size: 6rem; aspect-ratio: 4 / 5; object-fit: cover; border-radius: var(--r-paper); background: var(--soft); align-self: start; }
  .about { flex: 1 1 12rem; min-inline-size: 0; }
  .head-of { display: flex; align-items: center; margin: 0; max-inline-size: none; }
  .told:not(:has(> *)) { display: none; }
  .papers { display: flex; flex-wrap: wrap; align-items: center; gap: var(--s2); }
  .paper-of { padding: var(--s1) var(--s4); border-radius: var(--r-paper); font-weight: 650; }
  label.button { position: relative; cursor: pointer; }
  label.button:has(:focus-visible) { outline: 2px solid var(--focus); outline-offset: 2px; }
  label.button:has(:disabled) { color: var(--ink-2); background: var(--soft); cursor: default; }
</style>
