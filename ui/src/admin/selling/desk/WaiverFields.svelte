<!-- What is given away with a sale, and why: all of it, some places, or the fees. -->
<script lang="ts">
  import type { Sale } from './sale.svelte';
  import { t } from 'texts:admin-desk';

  let { sale, tickets }: { sale: Sale; tickets: number } = $props();
  const REASONS = ['press', 'company', 'sponsor', 'leader', 'companion', 'goodwill'] as const;
  const isFree = $derived(sale.payment.way === 'free');
  let isOpen = $state(false);
  $effect(() => {
    if (sale.waived) isOpen = true;
  });
</script>

{#if !isFree && !sale.hasSubscription}
  <details bind:open={isOpen}>
    <summary>{t('desk.waiver')}</summary>
    {#if isOpen}
      <label class="field">
        <span>{t('desk.waiver.places')}</span>
        <input
          type="number"
          min="0"
          max={tickets}
          step="1"
          readonly={sale.busy}
          bind:value={() => sale.terms.freePlaces, (freePlaces) => sale.setTerms({ freePlaces })}
        />
        <span class="hint">{t('desk.waiver.hint')}</span>
      </label>
      <label class="check">
        <input
          type="checkbox"
          disabled={sale.busy}
          bind:checked={() => sale.terms.waivesFees, (waivesFees) => sale.setTerms({ waivesFees })}
        />{t('desk.waiver.fees')}
      </label>
    {/if}
  </details>
{/if}
{#if isFree || sale.waived}
  <label class="field">
    <span>{t(isFree ? 'desk.free.reason' : 'desk.waiver.reason')}</span>
    <input
      maxlength="200"
      required={isFree || !!sale.waiver}
      pattern=".*\S.*"
      list="waiver-reasons"
      autocomplete="off"
      bind:value={() => sale.terms.reason, (reason) => sale.setTerms({ reason })}
    />
  </label>
  <datalist id="waiver-reasons">
    {#each REASONS as reason (reason)}<option value={t(`desk.reason.${reason}`)}></option>{/each}
  </datalist>
{/if}

<style>
  summary {
    min-block-size: var(--control);
    color: var(--accent);
    font-weight: 550;
    text-decoration: none;
  }
</style>
