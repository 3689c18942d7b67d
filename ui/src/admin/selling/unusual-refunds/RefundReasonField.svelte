<!-- The field for the reason of a refund or a payout. If that is unusual, it says why and has to be filled in. -->
<script lang="ts">
  import { say } from '$lib/i18n/words.svelte';
  import { tell } from 'texts:admin';
  import type { Justification } from './justification.svelte';
  import { word } from 'texts:admin-unusual';

  type Props = {
    justification: Justification;
    /** Shows the field for an ordinary refund too. */
    isOffered?: boolean;
    /** The reason for a payout is kept from the customer. */
    isPayout?: boolean;
  };
  let { justification, isOffered = false, isPayout = false }: Props = $props();
  const id = $props.id();
  const { unusual, wasRefused } = $derived(justification);
  const isUnusual = $derived(unusual.length > 0);
  let field: HTMLInputElement | undefined = $state();
  $effect(() => {
    // A form that is inert while it is sent cannot take the focus until a moment later.
    if (wasRefused) setTimeout(() => field?.focus());
  });
</script>

{#if isUnusual}
  <div id="{id}-why" role="status" data-unusual>
    <p><strong>{word('unusual.needs')}</strong> {unusual.map((why) => word(`unusual.why.${why}`)).join(' ')}</p>
  </div>
{/if}
{#if isUnusual || isOffered}
  <div class="field">
    <label for={id}>
      {tell('refund.reason')}
      {#if !isUnusual}<span class="dim">{say('optional')}</span>{/if}
    </label>
    <input
      {id}
      maxlength="500"
      autocomplete="off"
      required={isUnusual}
      aria-describedby={isUnusual ? `${id}-why ${id}-hint` : undefined}
      bind:this={field}
      bind:value={() => justification.reason, justification.give}
    />
    {#if isUnusual}<span class="hint" id="{id}-hint">
        {word(isPayout ? 'unusual.seen.payout' : 'unusual.seen')}
      </span>{/if}
  </div>
{/if}

<style>
  p {
    margin: 0;
  }
</style>
