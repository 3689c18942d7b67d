<!-- Draws seats that have the same mark, inside an SVG: on the plan, or one of them in its legend. -->
<svelte:options namespace="svg" />

<script lang="ts">
  import type { Point } from '$domain/seat-map/highlights';
  import { type Mark, pathsOf } from './plan-outlines';

  let { mark, points, size }: { mark: Mark; points: Point[]; size: number } = $props();
  const [outline, sign] = $derived(pathsOf(mark, points, size));
</script>

<g class={mark}>
  <path
    class="outline"
    d={outline}
    stroke-width={size * 0.07}
    stroke-dasharray={mark === 'undecided' ? size * 0.16 : undefined}
  />
  <path class="sign" d={sign} stroke-width={size * 0.12} />
</g>

<style>
  g {
    --sign: var(--card);
    forced-color-adjust: none;
  }
  .outline {
    fill: var(--fill);
    stroke: var(--edge-colour, none);
  }
  .sign {
    fill: none;
    stroke: var(--sign);
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .kept {
    --fill: var(--ok);
  }
  .new {
    --fill: var(--tier-4);
  }
  .moving {
    --fill: var(--tier-0);
  }
  .undecided {
    --fill: light-dark(#fbd98b, #6b4a12);
    --edge-colour: var(--warn);
  }
  .paused {
    --fill: var(--card);
    --edge-colour: var(--ink-2);
    --sign: var(--ink-2);
  }
  .ended {
    --fill: var(--card);
    --edge-colour: var(--bad);
    --sign: var(--bad);
  }
  .none {
    --fill: var(--hair);
  }
</style>
