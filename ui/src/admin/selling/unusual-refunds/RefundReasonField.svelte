<!-- The field for the reason of a refund or a payout. If that is unusual, it says why and has to be filled in. -->
<script lang="ts">
  import type { Justification } from './justification.svelte';
  import { t } from 'texts:admin+admin-unusual';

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
    <p><strong>{t('unusual.needs')}</strong> {unusual.map((why) => t(`unusual.why.${why}`)).join(' ')}</p>
  </div>
{/if}
{#if isUnusual || isOffered}
  <div class="field">
    <label for={id}>
      {t('refund.reason')}
      {#if !isUnusual}<span class="dim">{t('optional')}</span>{/if}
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
        {t(isPayout ? 'unusual.seen.payout' : 'unusual.seen')}
      </span>{/if}
  </div>
{/if}

<style>
  p {
    margin: 0;
  }
</style>
