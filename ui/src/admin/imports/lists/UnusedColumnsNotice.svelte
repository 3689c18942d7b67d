<!-- Names the columns and sheets that have data and are not imported. -->
<script lang="ts">
  import { list } from '$lib/i18n/format';
  import { t } from 'texts:admin-customers+admin-lists';
  import type { AnyColumn } from '$admin/imports/customers/columns';
  import { nameOf } from './ImportColumnFields.svelte';

  let { columns, sheets, hasConsents }: { columns: AnyColumn[]; sheets: string[]; hasConsents?: boolean } = $props();
  const unused = $derived(columns.filter(({ meaning }) => !meaning));
  const doubtful = $derived(unused.filter(({ isUnsure, forbids }) => isUnsure || forbids));
</script>

{#if unused.length}
  <section data-unused>
    <h3>{t('cus.import.unused')}</h3>
    <p>{unused.map(nameOf).join(' · ')}</p>
  </section>
{/if}
{#if doubtful.length}
  <p class="note warn">{t('cus.import.unused.marketing', { names: list(doubtful.map(nameOf)) })}</p>
{/if}
{#if sheets.length}{const names = $derived(list(sheets))}
  <p class="note" data-sheets>
    {hasConsents ? t('cus.import.unused.sheets', { names }) : t('lists.sheets', { names })}
  </p>{/if}

<style>
  p {
    margin-block: var(--s1) 0;
    overflow-wrap: anywhere;
  }
</style>
