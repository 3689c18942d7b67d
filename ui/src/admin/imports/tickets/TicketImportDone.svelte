<!-- What an import has done, and what is left to do. -->
<script lang="ts">
  import type { Made } from './steps';
  import type { Moving, ImportResult } from './ticket-import.svelte';
  import { counted } from './words';
  import { t } from 'texts:admin-moving';

  let { it, result, made }: { it: Moving; result: ImportResult | undefined; made: Made[] } = $props();
  /** More ids would make an address too long to reload. */
  const LINKED_MAX = 200;

  const { tickets = 0, completed = 0, without_code = 0, owing_orders = 0 } = $derived({ ...result });
  const dates = $derived(made.filter(({ kind }) => kind === 'date').map(({ id }) => id));
  const title = $derived.by(() => {
    if (tickets) return t('moving.done', { n: tickets });
    if (completed) return t('moving.done.completed', { n: completed });
    return t(made.length ? 'moving.done.dates' : 'moving.nothing');
  });
</script>

<div class="card empty" data-done={tickets}>
  <h2>{title}</h2>
  {#if tickets}
    <p>
      {t('moving.done.more')}
      {#if tickets > without_code}{t('moving.done.codes', { n: tickets - without_code })}{/if}
      {#if without_code}{t('moving.done.no_codes', { n: without_code })}{/if}
    </p>
    {#if completed}<p>{t('moving.done.completed', { n: completed })}</p>{/if}
  {/if}
  {#if owing_orders}
    <p>
      {t('moving.done.owing', { n: owing_orders })}
      <a href="/admin/orders?view=unpaid">{t('moving.done.owing.show')}</a>
    </p>
  {/if}
  {#if made.length}<p>{t('moving.created', { things: counted(made) })} {t('moving.done.drafts')}</p>{/if}
  {#each made.filter(({ partial }) => partial) as { id, name } (id)}
    <p><a href="/admin/plan/{id}">{t('moving.done.plan', { name })}</a></p>
  {/each}
  {#each it.otherSheets as { index, name } (index)}
    <p>
      {t('moving.sheet.left', { name })}
      <button
        class="button"
        type="button"
        disabled={it.work.busy}
        onclick={() => it.work.do(() => it.continueWith(index))}
      >
        {t('moving.sheet.continue', { name })}
      </button>
    </p>
  {/each}
  <p class="row">
    {#if dates.length && dates.length <= LINKED_MAX}
      <a class="button main" href="/admin/prices?dates={dates.join()}">{t('moving.publish')}</a>
    {/if}
    {#if made.length}<a class="button" href="/admin/programme">{t('moving.dates.add')}</a>{/if}
    {#if tickets || completed}<a class="button" href="/admin/orders">{t('moving.orders')}</a>{/if}
  </p>
</div>

<style>
  .row {
    justify-content: center;
  }
</style>
