<!-- Why seats cannot be had for a whole subscription: which of them, and on which date. -->
<script lang="ts">
  import type { Problem } from '$lib/api/problem';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { placesLine, textFor, whenOf } from './subscription-text';
  import type { Offer } from '$domain/subscriptions/offer';
  import { t } from 'texts:subscriptions';

  let { problem, offer }: { problem: Problem; offer: Offer } = $props();
  const date = $derived(offer.dates.find(({ showtime }) => showtime === problem.showtime));
  const kind = $derived.by(() => {
    if (problem.code === 'not-enough-places') return 'full';
    if (problem.code !== 'seats-taken' || !problem.seats?.length) return undefined;
    return problem.reason === 'no-substitute' ? 'substitute' : 'taken';
  });
</script>

{#if date && kind}
  <div class="note warn" role="alert" data-refusal>
    <h2>{textFor(offer, kind === 'full' ? 'season.refused.full' : 'season.refused')}</h2>
    <p>
      <Filled
        text={t(`season.refused.${kind}.more`)}
        seats={placesLine(problem.seats ?? [])}
        title={date.title}
        when={whenOf(date)}
      />
    </p>
  </div>
{:else}<ProblemBox {problem} />{/if}
