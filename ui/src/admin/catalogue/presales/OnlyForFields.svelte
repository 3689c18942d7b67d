<!-- Ticks for the holders and members that performances are only for. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { readHolders } from './presale-groups';
  import { t } from 'texts:admin-presales';

  /** With `isOptional`, a house that has no such groups sees nothing, and a long list is folded away. */
  let { chosen = $bindable(), isOptional = false }: { chosen: string[]; isOptional?: boolean } = $props();
  const known = Query.of(readHolders);
  const groups = $derived(known.value);
  const UNFOLDED_MAX = 3;
  const hadChosen = untrack(() => chosen.length > 0);
  const deleted = $derived(chosen.filter((one) => !groups?.some(({ who }) => who === one)));
</script>

{#snippet tick(who: string, name: string)}
  <label class="check">
    <input
      type="checkbox"
      bind:checked={
        () => chosen.includes(who), (isOn) => (chosen = isOn ? [...chosen, who] : chosen.filter((one) => one !== who))
      }
    />{name}
  </label>
{/snippet}

{#if known.problem}<Refusal problem={known.problem} retry={known.reload} />
{:else if groups && (groups.length || chosen.length)}
  <details open={!isOptional || hadChosen || groups.length <= UNFOLDED_MAX}>
    <summary>{t('pre.only')}</summary>
    {#each groups as { kind, who, name } (who)}{@render tick(who, t(`pre.${kind}`, { name }))}{/each}
    {#each deleted as who (who)}{@render tick(who, t('pre.only.deleted'))}{/each}
    <p class="small dim" role="status">{t(chosen.length ? 'pre.only.hint' : 'pre.only.everybody')}</p>
  </details>
{:else if groups && !isOptional}<p class="dim">{t('pre.only.nobody')}</p>{/if}

<style>
  summary {
    min-block-size: var(--control);
    align-content: center;
    cursor: pointer;
  }
  .check {
    margin-inline-end: var(--s4);
    overflow-wrap: anywhere;
  }
  p {
    margin: 0;
  }
</style>
