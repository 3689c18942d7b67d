<!-- A seating plan as a small still picture, read once it comes into sight. It says nothing that is not written beside it. -->
<script module lang="ts">
  /** One after another: a large plan has megabytes. */
  let last: Promise<unknown> = Promise.resolve();
</script>

<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { coloursIn, onLights } from './colours';
  import { Painter } from './painter';
  import { Scene } from '$admin/shared/plans/scene';

  let { plan }: { plan: string } = $props();
  let element: HTMLCanvasElement | undefined = $state();

  $effect(() => {
    const [on, id] = [element, plan];
    if (!on) return;
    let scene: Scene | undefined;
    let gone = false;
    const paint = () => {
      if (!scene) return;
      const [density, width, height] = [Math.min(2, devicePixelRatio), on.clientWidth, on.clientHeight];
      [on.width, on.height] = [Math.round(width * density), Math.round(height * density)];
      const [left, top, right, bottom] = scene.bounds;
      const scale = Math.min(width / (right - left), height / (bottom - top));
      const view = { scale, x: (width - (left + right) * scale) / 2, y: (height - (top + bottom) * scale) / 2 };
      new Painter(on, scene).draw(view, density, coloursIn(on.parentElement as Element), new Map());
      on.dataset.drawn = String(scene.count);
    };
    const read = async () => {
      if (gone) return;
      scene = new Scene(await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: id } } })));
      if (!gone) paint();
    };
    const watch = new IntersectionObserver((seen) => {
      if (!seen.some((one) => one.isIntersecting)) return;
      watch.disconnect();
      // Without its picture a plan still has its name.
      last = last.then(read).catch(() => undefined);
    }, { rootMargin: '200px' });
    watch.observe(on);
    const dark = onLights(paint);
    return () => {
      gone = true;
      watch.disconnect();
      dark();
    };
  });
</script>

<canvas bind:this={element} aria-hidden="true"></canvas>

<style>
  canvas { display: block; flex: none; inline-size: 6.5rem; block-size: 4.25rem; border: 1px solid var(--hair); border-radius: var(--r-control); background: var(--card); }
</style>
