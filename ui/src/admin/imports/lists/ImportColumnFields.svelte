<!-- A menu for each column that has data, in which staff say what it holds. -->
<script lang="ts" module>
  import { type AnyColumn, MENU } from '$admin/imports/customers/columns';

  export const nameOf = ({ heading, at }: AnyColumn): string => heading || t('moving.column.of', { name: at + 1 });
</script>

<script lang="ts">
  import { t } from 'texts:admin-customers+admin-lists+admin-moving';
  import type { Detail } from '$admin/imports/customers/headings';
  import { isNegative } from '$admin/imports/customers/marketing';
  import { readable } from '$admin/imports/tickets/when';
  import { type Column, type Menu, PARTNER } from './columns';
  import { FILTER } from './values';

  type Props = { menu: Menu; columns: Column[]; onchoose: (at: number, meaning: string) => void };
  let { menu, columns, onchoose }: Props = $props();
  const groups = $derived.by(() => {
    if (menu.isOwnOnly) return [];
    return menu.hasConsents ? (Object.keys(MENU) as (keyof typeof MENU)[]) : ['details' as const];
  });

  function choose({ at }: Column, meaning: string): void {
    if (meaning !== 'unsure') onchoose(at, meaning);
  }
  function warningOf({ meaning, heading, isUnsure, forbids, asks }: Column): string {
    if (asks === PARTNER) return t('lists.asks.partner');
    if (asks) return t('lists.asks', { meaning: menu.fields[asks]?.label() ?? t(`cus.field.${asks as Detail}`) });
    if (forbids && !meaning.startsWith('refusal')) return t('cus.import.column.forbids');
    if (isUnsure) return t('cus.import.column.unsure');
    return meaning.startsWith('consent') && isNegative(heading) ? t('cus.import.column.negative') : '';
  }
</script>

{#snippet own()}
  {#each Object.entries(menu.fields) as [one, { label }] (one)}<option value={one}>{label()}</option>{/each}
{/snippet}

<div class="fields">
  {#each columns as column (column.at)}
    {const warning = $derived(warningOf(column))}
    {const isOpen = $derived(column.isUnsure || column.asks)}
    <label class="field">
      <span>{nameOf(column)}</span>
      <select bind:value={() => (isOpen ? 'unsure' : column.meaning), (meaning) => choose(column, meaning)}>
        {#if isOpen}<option value="unsure" disabled>{t('cus.import.column.choose')}</option>{/if}
        <option value="">{t('moving.column.none')}</option>
        {#if menu.isOwnOnly}{@render own()}
        {:else}
          <option value={FILTER}>{t('lists.filter')}</option>
          {#if menu.label}<optgroup label={menu.label}>{@render own()}</optgroup>{/if}
        {/if}
        {#each groups.filter((group) => group !== 'consent' || !column.forbids) as group (group)}
          <optgroup label={t(`cus.import.menu.${group}`)}>
            {#each MENU[group] as one (one)}<option value={one}>{t(`cus.field.${one}`)}</option>{/each}
          </optgroup>
        {/each}
      </select>
      <span class="hint sample">
        {['date', 'time'].includes(column.meaning) ? readable(column.sample) : column.sample}
      </span>
      {#if warning}<span class="hint warning">{warning}</span>{/if}
    </label>
  {/each}
</div>

<style>
  .fields {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 15rem), 1fr));
  }
  .field {
    min-inline-size: 0;
  }
  .sample {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .warning {
    color: var(--warn);
  }
</style>
