<!-- The answers besides keeping. Each says what will happen, and takes one more tap. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import type { Right } from './seat-right-api';
  import type { Renewal } from './renewal.svelte';
  import SeatWishForm from './SeatWishForm.svelte';
  import { t } from 'texts:renewal';

  type Kind = 'move' | 'rewish' | 'pause' | 'end' | 'decline' | 'leave';
  let { renewal, right }: { renewal: Renewal; right: Right } = $props();
  const { can, seats } = $derived(right);
  const { house, houseProblem } = $derived(renewal);
  const ending = $derived(right.state === 'waiting' ? 'leave' : right.origin === 'waitlist' ? 'decline' : 'end');
  let opened: Kind | undefined = $state();
</script>

{#snippet answer(kind: Kind, body: Snippet<[Kind]>)}
  <details
    bind:open={() => opened === kind, (isOpen) => (opened = isOpen ? kind : opened === kind ? undefined : opened)}
  >
    <summary>
      <span>
        <b>{t(`renew.${kind}`)}</b><small class="dim">{t(`renew.${kind}.short`, { n: seats.length })}</small>
      </span>
      <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="m6 9 6 6 6-6" /></svg>
    </summary>
    <div>{@render body(kind)}</div>
  </details>
{/snippet}

{#snippet wishes()}
  {#if house}<SeatWishForm {renewal} {right} {house} />
  {:else if houseProblem}<ProblemBox problem={houseProblem} retry={renewal.loadHouse} />{/if}
{/snippet}

{#snippet confirmation(kind: Kind)}
  {const of = $derived(kind === 'pause' ? kind : ending)}
  <p class="small">{t(`renew.${of}.more`, { n: seats.length })}</p>
  <button
    class="button main wide"
    type="button"
    disabled={renewal.isBusy}
    onclick={() => renewal.answer({ decision: kind === 'pause' ? 'pause' : 'end' })}
  >
    {t(`renew.${of}.do`)}
  </button>
{/snippet}

<div class="answers">
  {#if can.move && house?.count !== 0}{@render answer(right.state === 'moving' ? 'rewish' : 'move', wishes)}{/if}
  {#if can.pause}{@render answer('pause', confirmation)}{/if}
  {#if can.end}{@render answer(ending, confirmation)}{/if}
</div>

<style>
  .answers,
  details > div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
  }
  details {
    position: relative;
    border-radius: var(--r-control);
    background: var(--soft);
  }
  details > div {
    gap: var(--s4);
    padding: var(--s1) var(--s4) var(--s4);
  }
  summary {
    justify-content: space-between;
    gap: var(--s3);
    inline-size: auto;
    padding: var(--s3) var(--s4);
    line-height: 1.35;
    text-decoration: none;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  small {
    display: block;
    font-size: var(--t-xs);
  }
  [open] .icon {
    transform: rotate(180deg);
  }
</style>
