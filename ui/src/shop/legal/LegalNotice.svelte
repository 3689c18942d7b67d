<!-- The seller's details. On a site that several organisations share, and that shows none of them, those of all. -->
<script lang="ts">
  import { meta } from '$lib/api/client';
  import { problemOf } from '$lib/api/problem';
  import { brand } from '$lib/components/brand.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { loadAllProfiles, loadProfile } from '$domain/legal/seller';
  import { t } from 'texts:legal';

  const id = $derived(new URLSearchParams(here.query).get('of') ?? meta('house')[0]);
  const profiles = $derived.by(async () => {
    if (!id) return loadAllProfiles();
    const shown = brand();
    return [shown?.id === id ? shown : await loadProfile(id)];
  });
</script>

{#await profiles}
  <div class="skeleton" aria-hidden="true"><div></div></div>
{:then all}
  {#if all.length !== 1}<p>{t(all.length ? 'legal.several' : 'legal.nobody')}</p>{/if}
  {#each all as { id, name, email, seller } (id)}
    <section data-seller>
      <h2>{seller?.name ?? name}</h2>
      {#if seller}<p class="address">{seller.address}</p>{:else}<p>{t('legal.missing')}</p>{/if}
      <dl>
        {#if seller && seller.name !== name}<dt>{t('legal.trading')}</dt>
          <dd>{name}</dd>{/if}
        {#if seller?.phone}<dt>{t('legal.phone')}</dt>
          <dd><a href="tel:{seller.phone.replace(/\(0\)|[^\d+]/g, '')}">{seller.phone}</a></dd>{/if}
        {#if email}<dt>{t('legal.email')}</dt>
          <dd><a href="mailto:{email}">{email}</a></dd>{/if}
        {#each ['represented_by', 'register', 'vat_id'] as const as field (field)}
          {#if seller?.[field]}<dt>{t(`legal.${field}`)}</dt>
            <dd>{seller[field]}</dd>{/if}
        {/each}
      </dl>
      {#each seller?.text?.split('\n').filter((line) => line.trim()) ?? [] as line, n (n)}
        {#if line.startsWith('# ')}<h3>{line.slice(2)}</h3>{:else}<p>{line}</p>{/if}
      {/each}
    </section>
  {/each}
{:catch error}
  <ProblemBox problem={problemOf(error)} retry={() => location.reload()} />
{/await}

<style>
  section {
    overflow-wrap: anywhere;
  }
  section:not(:first-child) {
    margin-block-start: var(--s6);
  }
  .address {
    margin-block-start: var(--s3);
    white-space: pre-line;
  }
  dt {
    color: var(--ink-2);
    font-size: var(--t-s);
  }
  dd {
    margin: 0 0 var(--s3);
  }
</style>
