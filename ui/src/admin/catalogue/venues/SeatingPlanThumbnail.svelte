<!-- A small still picture of a plan, which is read once it comes into sight. -->
<script module lang="ts">
  // Plans are read one after another, because a large one has megabytes.
  let queue: Promise<unknown> = Promise.resolve();
</script>

<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { onThemeChange, PlanCanvas } from './plan-canvas';

  let { plan }: { plan: string } = $props();

  function drawWhenSeen(element: HTMLCanvasElement) {
    const params = { path: { plan } };
    let canvas: PlanCanvas | undefined;

    function draw() {
      if (!canvas) return;
      const { clientWidth: width, clientHeight: height } = element;
      const [left, top, right, bottom] = canvas.house.bounds;
      const scale = Math.min(width / (right - left), height / (bottom - top));
      canvas.restyle();
      canvas.draw({ scale, x: (width - (left + right) * scale) / 2, y: (height - (top + bottom) * scale) / 2 });
    }

    async function read() {
      if (!element.isConnected) return;
      const geometry = await given(client.GET('/api/v1/plans/{plan}/geometry', { params }));
      if (element.isConnected) canvas = new PlanCanvas(element, geometry, { wordless: true });
      draw();
    }

    const observer = new IntersectionObserver(
      (entries) => {
        if (!entries.some((entry) => entry.isIntersecting)) return;
        observer.disconnect();
        // A plan that cannot be read still has its name beside the picture.
        queue = queue.then(read).catch(() => undefined);
      },
      { rootMargin: '200px' },
    );
    observer.observe(element);
    const stopWatchingTheme = onThemeChange(draw);
    return () => {
      observer.disconnect();
      stopWatchingTheme();
    };
  }
</script>

<canvas {@attach drawWhenSeen} aria-hidden="true"></canvas>

<style>
  canvas {
    flex: none;
    inline-size: 6.5rem;
    block-size: 4.25rem;
    border: 1px solid var(--hair);
    border-radius: var(--r-control);
  }
</style>
