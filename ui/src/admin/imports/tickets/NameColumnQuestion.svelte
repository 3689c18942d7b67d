<!-- Asks for the columns with the customers' names, by which the door and the box office search. -->
<script lang="ts">
  import { nameOf } from '$admin/imports/lists/ImportColumnFields.svelte';
  import type { Moving } from './ticket-import.svelte';
  import { t } from 'texts:admin-moving';

  let { it }: { it: Moving } = $props();
  const id = $props.id();
  const PARTS = ['name', 'first_name'] as const;

  const columnOf = (part: string) => it.columns.find(({ meaning, sample }) => meaning === part && sample)?.at;
  const offered = (part: string) => it.columns.filter(({ meaning, sample }) => sample && [part, ''].includes(meaning));
  const hasColumn = $derived(PARTS.some((part) => columnOf(part) !== undefined));

  function choose(part: string, at: number | undefined): void {
    const before = columnOf(part);
    if (at !== undefined) it.chooseMeaning(at, part);
    else if (before !== undefined) it.chooseMeaning(before, '');
    it.answer({ hasNames: true });
  }
</script>

{#if it.asksNames || it.answers.hasNames !== undefined}
  <div class={['note', { warn: it.asksNames }]} role="group" aria-labelledby={id} data-question="names">
    <p {id}><strong>{t('moving.names.ask')}</strong></p>
    <p>{t('moving.names.why')}</p>
    <div class="fields">
      {#each PARTS as part (part)}
        <label class="field">
          <span>{t(`moving.names.${part}`)}</span>
          <select bind:value={() => columnOf(part), (at) => choose(part, at)}>
            <option value={undefined}>{t('moving.names.no_column')}</option>
            {#each offered(part) as column (column.at)}
              <option value={column.at}>{nameOf(column)} ({column.sample})</option>
            {/each}
          </select>
        </label>
      {/each}
    </div>
    {#if !hasColumn}
      <label class="check">
        <input
          type="checkbox"
          bind:checked={() => it.answers.hasNames === false, (hasNone) => it.answer({ hasNames: !hasNone })}
        />
        <span>{t('moving.names.none')}</span>
      </label>
    {/if}
  </div>
{:else if it.tickets && !it.questions && !hasColumn}
  <p class="note warn">{t('moving.names.none')}. {t('moving.names.why')}</p>
{/if}

<style>
  .note {
    margin-block: 0;
  }
  .fields {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 15rem), 1fr));
    margin-block: var(--s3);
  }
  .field {
    min-inline-size: 0;
  }
</style>
