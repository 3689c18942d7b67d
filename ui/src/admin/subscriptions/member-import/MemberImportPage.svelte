<!-- Imports the members of one scheme or, without an `id`, of any. -->
<script lang="ts">
  import { t } from 'texts:admin-memberships';
  import { now } from '$lib/api/now.svelte';
  import { listAddress } from '$admin/shared/customers/filters';
  import { dayAt } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Field from '$admin/kit/Field.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import type { Link } from '$admin/imports/lists/list-kind';
  import ListImportWizard from '$admin/imports/lists/ListImportWizard.svelte';
  import { readScheme, readSchemes } from '$admin/shared/subscriptions/read-memberships';
  import { members } from './member-list-kind';

  let { id, back }: { id: string; back?: Link } = $props();
  const today = dayAt(now());
  const settings = $state({ usualDay: '' });
  const schemes = Query.of(async () => (id ? [await readScheme(id)] : readSchemes()));
</script>

<Head
  title={t('mem.import')}
  sub={id && schemes.value?.[0]?.name}
  back={back ?? { href: '/admin/memberships', name: t('mem.memberships') }}
/>
<p class="lead">{t('mem.import.lead')}</p>
<Loaded of={schemes}>
  {#snippet children(all)}
    {#if all.length}<ListImportWizard
        kind={members(all, today, settings)}
        next={back ?? { href: listAddress({ scheme: id }), name: t('mem.import.show') }}
      >
        {#snippet options()}
          <div class="row">
            <Field
              label={t('mem.import.usual_day')}
              optional
              type="date"
              min="1900-01-01"
              max="9999-12-31"
              bind:value={settings.usualDay}
            />
          </div>
        {/snippet}
        {#snippet findings(run)}
          {const lapsed = $derived(run.rows.filter(({ member }) => member.valid_until < today).length)}
          {#if run.unnumbered}<p class="note warn">{t('mem.import.unnumbered', { n: run.unnumbered })}</p>{/if}
          {#if lapsed}<p class="note warn">{t('mem.import.lapsed', { n: lapsed })}</p>{/if}
        {/snippet}
      </ListImportWizard>{:else}<a class="button main" href="/admin/memberships/new">{t('mem.new')}</a>{/if}
  {/snippet}
</Loaded>
