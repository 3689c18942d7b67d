<!-- All schemes, with what their members get and how many there are. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import { LAPSING_DAYS, listAddress } from '$admin/shared/customers/filters';
  import { isUnratedScheme } from '$admin/catalogue/extras/missing-vat-rate';
  import Head from '$admin/shared/navigation/Head.svelte';
  import ListExportButton from '$admin/imports/lists/ListExportButton.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { benefitsOf, termsOf } from './benefit-text';
  import { readSchemes } from '$admin/shared/subscriptions/read-memberships';
  import { t } from 'texts:admin-memberships';

  const saving = new Work();
  const joinUrl = `${location.origin}/join?of=${organization()}`;
  const all = Query.of(readSchemes);

  const countOf = async (query: Record<string, string>) =>
    (await given(client.GET('/api/v1/customer-counts', { params: { query } }))).customers;
</script>

{#snippet count(key: 'mem.count' | 'mem.count.lapsing', filters: Record<string, string>)}
  {#await countOf(filters).catch(() => undefined) then n}
    {#if n !== undefined && (n || key === 'mem.count')}
      <a href={listAddress(filters)}>{t(key, { n, days: LAPSING_DAYS })}</a>
    {/if}
  {/await}
{/snippet}

<Head title={t('mem.memberships')}>
  <a class="button main" href="/admin/memberships/new">{t('mem.new')}</a>
</Head>
{#if saving.problem}<Refusal problem={saving.problem} />{/if}
<Loaded of={all}>
  {#snippet children(schemes)}
    {#if schemes.length}
      <div class="stack">
        {#each schemes as scheme (scheme.id)}
          <section class="slip stack" data-scheme={scheme.name}>
            <div class="row">
              <h2>{scheme.name}</h2>
              {#if scheme.price && !scheme.offered}<span class="tag">{t('mem.off')}</span>{/if}
              {#if isUnratedScheme(scheme)}<span class="tag warn">{t('mem.vat.none')}</span>{/if}
              <span class="dim">{termsOf(scheme)}</span>
              <span class="row push">
                <a
                  class="button"
                  href="/admin/memberships/{scheme.id}?view=import"
                  aria-label="{t('mem.import')}: {scheme.name}"
                >
                  {t('mem.import')}
                </a>
                <ListExportButton
                  path="/api/v1/membership-schemes/{scheme.id}/members.csv"
                  label={t('mem.export')}
                  aria-label="{t('mem.export')}: {scheme.name}"
                  work={saving}
                />
                <a class="button" href="/admin/memberships/{scheme.id}" aria-label="{t('mem.edit')}: {scheme.name}">
                  {t('mem.edit')}
                </a>
              </span>
            </div>
            <p>{benefitsOf(scheme)}</p>
            <p class="row">
              {@render count('mem.count', { scheme: scheme.id })}
              {@render count('mem.count.lapsing', { scheme: scheme.id, lapsing_days: String(LAPSING_DAYS) })}
            </p>
          </section>
        {/each}
        {#if schemes.some(({ price, offered }) => price && offered)}
          <p>{t('mem.join')} <a href={joinUrl} target="_blank" data-join-link>{joinUrl}</a></p>
        {/if}
        <p class="dim">{t('mem.presales')}</p>
      </div>
    {:else}
      <div class="card empty">
        <h2>{t('mem.none')}</h2>
        <p>{t('mem.none.more')}</p>
      </div>
    {/if}
  {/snippet}
</Loaded>

<style>
  section {
    gap: var(--s2);
  }
  section,
  h2,
  p {
    margin-block: 0;
    overflow-wrap: anywhere;
  }
  p.row {
    column-gap: var(--s4);
  }
</style>
