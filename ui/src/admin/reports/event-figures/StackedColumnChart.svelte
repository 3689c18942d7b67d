<!-- A stacked column for each performance, with a legend. -->
<script lang="ts" generics="T extends Night">
  import { date } from '$lib/i18n/format';
  import Plot from '$admin/reports/sales/Plot.svelte';
  import type { Night } from './showtime-name';

  type Part = { name: string; tone: 'dark' | 'full' | 'light' | 'gap'; value: (night: T) => number };
  type Props = {
    title: string;
    nights: T[];
    /** From the bottom up. */
    parts: Part[];
    /** The column that is read first. */
    first: number;
    level?: { name: string; value: number } | undefined;
    format: (value: number) => string;
    reading: (night: T) => string;
  };
  let { title, nights, parts, first, level, format, reading }: Props = $props();

  const used = $derived(parts.filter(({ value }) => nights.some(value)));
  const heightOf = (night: T, count: number) => used.slice(0, count).reduce((sum, { value }) => sum + value(night), 0);
  const values = $derived([level?.value ?? 0, ...nights.map((night) => heightOf(night, used.length))]);
  const labels = $derived(
    nights.map(({ starts_at, zone }) => date(starts_at, zone, { day: 'numeric', month: 'short' })),
  );
</script>

<Plot
  {title}
  count={nights.length}
  {values}
  today={first < 0 ? undefined : first}
  {format}
  label={(i) => labels[i] ?? ''}
  reading={(i) => (nights[i] ? reading(nights[i]) : '')}
>
  {#snippet marks({ bar, y })}
    {#each nights as night, i (night.showtime)}
      {#each used as { tone, value }, nth (tone)}
        {#if value(night)}<rect class={tone} {...bar(i, heightOf(night, nth), heightOf(night, nth + 1))} />{/if}
      {/each}
    {/each}
    {#if level}<line x2="100" y1={y(level.value)} y2={y(level.value)} />{/if}
  {/snippet}
</Plot>
<div class="legend">
  {#each used as { name, tone } (tone)}
    <span><svg aria-hidden="true"><rect class={tone} width="100%" height="100%" /></svg>{name}</span>
  {/each}
  {#if level}<span><svg aria-hidden="true"><line x2="100%" y1="50%" y2="50%" /></svg>{level.name}</span>{/if}
</div>

<style>
  rect,
  line {
    vector-effect: non-scaling-stroke;
  }
  line {
    stroke: var(--ink);
    stroke-width: 1.5;
    stroke-dasharray: 5 4;
  }
  .dark {
    fill: var(--ink);
  }
  .full {
    fill: var(--accent);
  }
  .light {
    fill: color-mix(in srgb, var(--accent) 40%, var(--card));
  }
  .gap {
    fill: none;
    stroke: var(--warn);
    stroke-width: 1.5;
  }
  .legend {
    padding: 0 var(--s4) var(--s3);
  }
  .legend span {
    display: inline-flex;
    align-items: center;
    gap: var(--s2);
  }
  .legend svg {
    inline-size: 0.875rem;
    block-size: 0.625rem;
  }
  @media (forced-colors: active) {
    .dark {
      fill: CanvasText;
    }
    .full {
      fill: Highlight;
    }
    .light {
      fill: GrayText;
    }
    .gap,
    line {
      stroke: CanvasText;
    }
  }
</style>
