<!-- A performance's extras, each with its price and a stepper, or with one for each variant. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import type { Choice, Row } from './extra-choices';
  import { t } from 'texts:buying';

  type Props = {
    rows: Row[];
    onstep: (choice: Choice, by: number) => void;
    /** Why the last step was refused, by the id of its extra. */
    refusal?: { id: string; text: string } | undefined;
  };
  let { rows, onstep, refusal }: Props = $props();
</script>

{#snippet about({ description, limit, few, isForEvent }: Row)}
  {#if isForEvent}<div class="small">{t('extras.whole_event')}</div>{/if}
  {#if description}<div class="small dim">{description}</div>{/if}
  <div class="small" role="status">
    {#if limit}<strong class="dim">{t(`extras.${limit}`)}</strong>
    {:else if few}<strong class="few">{t('extras.few', { n: few })}</strong>{/if}
  </div>
{/snippet}

{#snippet stepper(row: Row, choice: Choice, label: string)}
  {#if choice.quantity || (row.limit !== 'closed' && row.limit !== 'sold_out')}
    <!-- These buttons are never `disabled`, which would take the focus away at zero and at the limit. -->
    <span class="stepper" role="group" aria-label={label}>
      <button
        type="button"
        aria-label={t('fewer')}
        aria-disabled={!choice.quantity}
        onclick={() => choice.quantity && onstep(choice, -1)}
      >
        −
      </button>
      <output translate="no">{choice.quantity}</output>
      <button
        type="button"
        aria-label={t('more.one')}
        aria-disabled={!!row.limit}
        onclick={() => row.limit ?? onstep(choice, 1)}
      >
        +
      </button>
    </span>
  {/if}
{/snippet}

<ul class="plain">
  {#each rows as row (row.key)}
    {const only = $derived(row.hasVariants ? undefined : row.choices[0])}
    <li data-extra={row.name}>
      <div class="choice">
        <div>
          <strong>{row.name}</strong>
          {#if only}· <Exact text={money(only.price)} />{/if}
          {@render about(row)}
        </div>
        {#if only}{@render stepper(row, only, row.name)}{/if}
      </div>
      {#each only ? [] : row.choices as choice (choice.variant)}
        <div class="choice">
          <div>{choice.variant} · <Exact text={money(choice.price)} /></div>
          {@render stepper(row, choice, `${row.name}, ${choice.variant}`)}
        </div>
      {/each}
      {#if refusal && refusal.id === row.choices[0]?.id}<p class="note bad small" role="alert">{refusal.text}</p>{/if}
    </li>
  {/each}
</ul>

<style>
  li {
    display: grid;
    gap: var(--s2);
    padding-block: var(--s3);
  }
  li + li {
    border-block-start: 1px solid var(--hair);
  }
  .choice {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s3);
  }
  .choice > div {
    flex: 1 1 6rem;
    overflow-wrap: anywhere;
  }
  .few {
    color: var(--warn);
  }
  .note {
    margin: 0;
  }
  [aria-disabled='true'] {
    opacity: 0.35;
    cursor: not-allowed;
  }
</style>
