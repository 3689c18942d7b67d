<!-- The search and the state by which invoices are listed. The address keeps both, so that Back returns to them. -->
<script lang="ts">
  import { go } from '$lib/navigation/router.svelte';
  import { t } from 'texts:admin-invoices';

  let { filter }: { filter: { q?: string; state?: string } } = $props();
  let q = $derived(filter.q ?? '');
  let wanted = $derived(filter.state ?? '');

  function apply(event: Event): void {
    event.preventDefault();
    const query = new URLSearchParams(Object.entries({ q: q.trim(), state: wanted }).filter(([, value]) => value));
    go(`/admin/invoices${q.trim() || wanted ? `?${query}` : ''}`, true);
  }
</script>

<form class="filters" role="search" onsubmit={apply}>
  <input
    class="input"
    type="search"
    autocomplete="off"
    aria-label={t('invoices.search')}
    placeholder={t('invoices.search')}
    bind:value={q}
    oninput={(event) => {
      if (!q) apply(event);
    }}
  />
  <button class="button">{t('invoices.search.do')}</button>
  <select class="input" aria-label={t('invoices.state')} bind:value={wanted} onchange={apply}>
    <option value="">{t('invoices.state.all')}</option>
    {#each ['open', 'overdue', 'paid', 'cancelled'] as const as value (value)}
      <option {value}>{t(`invoices.state.${value}`)}</option>
    {/each}
  </select>
</form>

<style>
  input {
    flex: 0 1 20rem;
    min-inline-size: 0;
  }
  select {
    inline-size: auto;
  }
</style>
