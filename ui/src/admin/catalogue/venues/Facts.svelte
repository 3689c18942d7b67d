<!-- What a plan has, as the server counts it before it is stored. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { word } from './words';

  let { plan }: { plan: Schemas['Plan'] } = $props();
  const wheelchairs = $derived(plan.preview?.attributes.wheelchair ?? 0);
</script>

<dl class="pairs" data-places={plan.places}>
  <dt>{word('venues.seats')}</dt><dd>{word('venues.n', { n: plan.seats })}</dd>
  {#if plan.places > plan.seats}<dt>{word('venues.standing')}</dt><dd>{word('venues.n', { n: plan.places - plan.seats })}</dd>{/if}
  {#if wheelchairs}<dt>{word('venues.wheelchairs')}</dt><dd>{word('venues.n', { n: wheelchairs })}</dd>{/if}
  <dt>{word('venues.sections')}</dt><dd>{plan.sections.slice(0, 12).map(({ name }) => name).join(', ')}{plan.sections.length > 12 ? ' …' : ''}</dd>
</dl>

<style>
  dl { margin: 0; }
  dd { margin: 0; overflow-wrap: anywhere; font-variant-numeric: tabular-nums; }
</style>
