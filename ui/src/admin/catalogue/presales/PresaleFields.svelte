<!-- The rows of a form for presales: who can buy early, and from when. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { PRESALES_MAX } from '$admin/kit/limits';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { readGroups } from './presale-groups';
  import { type Row } from './presale-form';
  import { t } from 'texts:admin-presales';

  let { rows = $bindable() }: { rows: Row[] } = $props();
  const known = Query.of(() => readGroups(rows.map(({ who }) => who)));
  const groups = $derived(known.value);
  let box: HTMLElement | undefined = $state();

  const isTaken = (who: string, row: Row) => rows.some((other) => other !== row && other.who === who);
  async function add(): Promise<void> {
    rows.push({ who: '', from: '' });
    await tick();
    [...(box?.querySelectorAll('select') ?? [])].at(-1)?.focus();
  }
</script>

<div class="stack" bind:this={box} data-presales>
  {#if known.problem}<Refusal problem={known.problem} retry={known.reload} />
  {:else if groups}
    {#each rows as row, nth (row)}
      <div class="presale" role="group" aria-label={t('pre.nth', { n: nth + 1 })}>
        <label class="field">
          <span>{t('pre.who')}</span>
          <select required bind:value={row.who} onchange={() => (row.differs = false)}>
            {#if !groups.some(({ who }) => who === row.who)}
              <option value={row.who} disabled>{t(row.who ? 'pre.deleted' : 'pre.choose')}</option>
            {/if}
            {#each groups as { kind, who, name } (who)}
              <option value={who} disabled={isTaken(who, row)}>{t(`pre.${kind}`, { name })}</option>
            {/each}
          </select>
        </label>
        <label class="field">
          <span>{t('pre.from')}</span>
          <input type="datetime-local" max="9999-12-31T23:59" required={!row.differs} bind:value={row.from} />
          {#if row.differs}<span class="hint">{t('pre.differs')}</span>{/if}
        </label>
        <button
          class="button quiet"
          type="button"
          aria-label="{t('remove')}: {t('pre.nth', { n: nth + 1 })}"
          onclick={() => rows.splice(nth, 1)}
        >
          ×
        </button>
      </div>
    {/each}
    <div class="row">
      {#if rows.length < Math.min(PRESALES_MAX, groups.length)}
        <button class="button" type="button" onclick={add}>{t('pre.add')}</button>
      {/if}
      <span class="small dim">{t(groups.length ? 'pre.hint' : 'pre.nobody')}</span>
    </div>
  {/if}
</div>

<style>
  .presale {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr) auto;
    gap: var(--s3);
    align-items: start;
  }
  .presale .button {
    margin-block-start: 1.4rem;
  }
  .field {
    min-inline-size: 0;
  }
  select,
  input {
    inline-size: 100%;
  }
</style>
