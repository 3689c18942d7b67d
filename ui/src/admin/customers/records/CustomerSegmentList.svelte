<!-- Links to the duplicates and to the built-in and saved segments. Managers save and delete segments here. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { readSchemes } from '$admin/shared/subscriptions/read-memberships';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { LAPSING_DAYS, listAddress, queryOf, SEGMENTS } from '$admin/shared/customers/filters';
  import { changeSettings, readSettings } from './marketing-settings';
  import { t } from 'texts:admin-customers';

  let { query }: { query: string } = $props();
  const settings = Query.of(readSettings);
  const suspected = Query.of(() => given(client.GET('/api/v1/customer-duplicates')));
  const saved = $derived(Object.entries(settings.value?.segments ?? {}));
  const duplicates = $derived(suspected.value);
  const problem = $derived(settings.problem ?? suspected.problem);
  let asks: 'save' | 'delete' | undefined = $state();
  let name = $state('');
  const current = $derived(saved.find(([, filter]) => queryOf(filter ?? '') === query)?.[0]);

  async function set(segment: string, filter: string | null): Promise<void> {
    settings.set(await changeSettings({ segments: { [segment]: filter } }));
    [asks, name] = [undefined, ''];
  }
</script>

{#snippet link(label: string, filter: string)}
  <a href={listAddress(filter)} aria-current={queryOf(filter) === query ? 'true' : undefined}>{label}</a>
{/snippet}

<nav aria-label={t('cus.segments')}>
  {#each SEGMENTS as [key, filter] (key)}{@render link(t(`cus.segment.${key}`), filter)}{/each}
  {#await readSchemes().catch(() => []) then schemes}
    {#if schemes.length}{@render link(
        t('cus.segment.lapsing', { days: LAPSING_DAYS }),
        `lapsing_days=${LAPSING_DAYS}`,
      )}{/if}
  {/await}
  {#each saved as [label, filter] (label)}{@render link(label, filter ?? '')}{/each}
  <a href="/admin/customers/duplicates">
    {t('cus.duplicates')}
    {#if duplicates?.pairs.length}<span class="tag warn">
        {duplicates.pairs.length}{duplicates.more ? '+' : ''}
      </span>{/if}
  </a>
  {#if may('manage') && (current || query)}
    <button class="button" type="button" onclick={() => (asks = current ? 'delete' : 'save')}>
      {t(current ? 'cus.segments.delete' : 'cus.segments.save')}
    </button>
  {/if}
  {#if problem}<Refusal {problem} />{/if}
</nav>
{#if asks === 'save'}
  <ActionDialog
    title={t('cus.segments.save')}
    does={t('save')}
    run={() => set(name.trim(), query)}
    onno={() => (asks = undefined)}
  >
    <label class="field"><span>{t('form.name')}</span><input required maxlength="64" bind:value={name} /></label>
    <p class="dim">
      {t(saved.some(([label]) => label === name.trim()) ? 'cus.segments.replace' : 'cus.segments.more')}
    </p>
  </ActionDialog>
{:else if asks && current}
  <ActionDialog
    title={current}
    does={t('cus.segments.delete')}
    run={() => set(current, null)}
    onno={() => (asks = undefined)}
  >
    <p>{t('cus.segments.delete.more')}</p>
  </ActionDialog>
{/if}

<style>
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1);
  }
  a {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s2);
    min-block-size: var(--control);
    padding-inline: var(--s2);
    border-radius: var(--r-control);
    color: inherit;
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  a:hover,
  a[aria-current] {
    background: var(--accent-soft);
    color: var(--accent-ink);
  }
  @media (min-width: 73.76em) {
    nav {
      flex-direction: column;
    }
  }
  @media (max-width: 40em) {
    nav {
      flex-wrap: nowrap;
      overflow-x: auto;
    }
    nav > * {
      flex: none;
    }
  }
</style>
