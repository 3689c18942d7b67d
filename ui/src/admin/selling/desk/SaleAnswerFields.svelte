<!-- The names on a sale's tickets, and whatever else its events ask. -->
<script lang="ts">
  import Questions from '$domain/orders/Questions.svelte';
  import { wholeSale } from '$admin/shared/desk/sale-items.svelte';
  import type { SaleQuestions } from './questions.svelte';
  import { t } from 'texts:admin-desk';

  let { events, isHurried }: { events: SaleQuestions['byEvent']; isHurried: boolean } = $props();
  /** The fields of a larger party would push the button that sells out of sight. */
  const OPEN_MAX = 8;
  let box: HTMLElement | undefined = $state();
  // svelte-ignore state_referenced_locally
  let open = $state(!isHurried && events.flatMap(({ fields }) => fields).length <= OPEN_MAX);

  /** Enter after the first of several names must not sell the tickets. */
  function onkeydown(event: KeyboardEvent): void {
    const all: unknown[] = [...(box?.querySelectorAll('input, select') ?? [])];
    const next = all.includes(event.target) && all[all.indexOf(event.target) + 1];
    if (event.key !== 'Enter' || !(next instanceof HTMLElement)) return;
    event.preventDefault();
    next.focus();
  }
</script>

<svelte:document {onkeydown} />
<details bind:open bind:this={box} data-answers>
  <summary>{t('desk.answers')}</summary>
  <div class="stack">
    <p class="small dim">{t('desk.answers.hint')}</p>
    {#each events as { event, fields } (event.id)}
      {#if events.length > 1}<h3>{event.title}</h3>{/if}
      <Questions {fields} bind:answers={wholeSale.answers} />
    {/each}
  </div>
</details>

<style>
  .stack {
    gap: var(--s2);
  }
  .stack :global(:is(h3, p)) {
    margin: 0;
    font-size: var(--t-s);
  }
  summary {
    min-block-size: var(--control);
    color: var(--accent);
    font-weight: 550;
    text-decoration: none;
  }
</style>
