<!-- What tickets somebody on a waitlist wants: how many and for how much, and behind "More options" all else. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { money } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import { ENDS, type Form, limits } from './wishes';
  import { tell } from 'texts:waitlist';

  let { showtime, form = $bindable() }: { showtime: Schemas['Showtime']; form: Form } = $props();
  const DAY_H = 24;
  const most = $derived(Math.min(showtime.max_places_per_order ?? 10, showtime.max_places_per_buyer ?? Infinity));
  const ends = $derived([...new Set([...ENDS, form.ends])].sort((a, b) => a - b).filter((hours) => hours === form.ends || Date.parse(showtime.starts_at) - hours * 3_600_000 > now()));
  const endOf = (hours: number) => (hours === 0 ? tell('until.start') : hours % DAY_H ? tell('until.hours', { n: hours }) : tell('until.days', { n: hours / DAY_H }));

  // A wheelchair space that was asked for on an earlier page must be in view.
  // svelte-ignore state_referenced_locally
  let opened = $state(form.accessible > 0);
  /** A plan may be large: it is asked for once somebody looks at more options. */
  const sections = $derived.by(async () => {
    if (!opened || !showtime.plan) return [];
    const plan = await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: showtime.plan } } }));
    const names = new Set(plan.rows.map((row) => plan.sections[row.section]?.name ?? ''));
    return names.size > 1 ? [...names] : [];
  });
</script>

{#snippet stepper(label: string, value: number, least: number, greatest: number, set: (to: number) => void)}
  <div class="field" role="group" aria-label={label}><span>{label}</span>
    <span class="stepper"><button type="button" aria-label={say('fewer')} disabled={value <= least} onclick={() => set(value - 1)}>−</button><output>{value}</output><button type="button" aria-label={say('more.one')} disabled={value >= greatest} onclick={() => set(value + 1)}>+</button></span></div>
{/snippet}

<div class="pair">
  {@render stepper(tell('tickets'), form.quantity, 1, most, (to) => (form.quantity = to))}
  {#if limits(showtime).length || form.price}
    <label class="field"><span>{tell('price')}</span>
      <select bind:value={form.price}>
        <option value={0}>{tell('price.any')}</option>
        {#each limits(showtime) as limit (limit.amount)}<option value={limit.amount} translate="no">{tell('price.upto', { price: money(limit, true) })}</option>{/each}
      </select></label>
  {/if}
</div>
<details bind:open={opened}>
  <summary>{tell('options')}</summary>
  <div class="stack">
    {#if form.quantity > 1 && !showtime.unnumbered}<label class="check"><input type="checkbox" bind:checked={form.together} /> {tell('together')}</label>{/if}
    {#await sections then names}
      {#if names.length}
        <fieldset class="field"><legend>{tell('sections')}</legend>
          <div class="sections" translate="no">{#each names as name (name)}<label class="check"><input type="checkbox" value={name} bind:group={form.sections} /> {name}</label>{/each}</div>
          <span class="hint">{tell('sections.hint')}</span></fieldset>
      {/if}
    {:catch}
      <!-- Without the plan all else can still be wished for. -->
    {/await}
    <div class="pair">
      {@render stepper(tell('wheelchair'), Math.min(form.accessible, form.quantity), 0, form.quantity, (to) => (form.accessible = to))}
      {#if ends.length > 1}
        <label class="field"><span>{tell('until')}</span><select bind:value={form.ends}>{#each ends as hours (hours)}<option value={hours}>{endOf(hours)}</option>{/each}</select></label>
      {/if}
    </div>
  </div>
</details>

<style>
  .pair { display: grid; gap: var(--s5) var(--s4); grid-template-columns: repeat(auto-fit, minmax(min(100%, 13rem), 1fr)); }
  .sections { display: grid; gap: 0 var(--s4); grid-template-columns: repeat(auto-fill, minmax(min(100%, 10rem), 1fr)); max-block-size: 16rem; overflow: auto; }
  details > div { margin-block-start: var(--s3); }
</style>
