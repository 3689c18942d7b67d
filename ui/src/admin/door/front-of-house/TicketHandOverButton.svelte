<!-- Hands over tickets that wait at the box office, or undoes that. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { setPickup } from './pickup';
  import { t } from 'texts:admin-front-of-house';

  type Props = { order: string; name: string; isCollected: boolean; onchange: (order: Schemas['Order']) => unknown };
  let { order, name, isCollected, onchange }: Props = $props();
  const work = new Work();
  const label = $derived(t(isCollected ? 'pickup.undo' : 'pickup.hand_over'));

  function toggle({ detail: clicks }: MouseEvent): void {
    // The second click of a double click would undo the first.
    if (work.busy || clicks > 1) return;
    void work.do(async () => onchange(await setPickup(order, isCollected ? 'waiting' : 'collected')));
  }
</script>

<div class="row">
  {#if isCollected}<span class="tag ok">{t('pickup.collected')}</span>{/if}
  {#if may('sell')}
    <button
      class={['button no-print', { quiet: isCollected }]}
      type="button"
      aria-label="{label}: {name}"
      aria-disabled={work.busy}
      onclick={toggle}
    >
      {label}
    </button>
  {/if}
</div>
{#if work.problem}<Refusal problem={work.problem} />{/if}
