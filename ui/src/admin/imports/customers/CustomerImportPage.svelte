<!-- Imports customers, with what they have said about marketing. -->
<script lang="ts">
  import { t } from 'texts:admin+admin-customers';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Field from '$admin/kit/Field.svelte';
  import type { Link } from '$admin/imports/lists/list-kind';
  import ListImportWizard from '$admin/imports/lists/ListImportWizard.svelte';
  import ImportConsentSummary from './ImportConsentSummary.svelte';
  import { customers } from './customer-list-kind';
  import { needsWording } from './rows';
  import WithheldConsentList from './WithheldConsentList.svelte';

  let { back }: { id: string; back?: Link } = $props();
  const settings = $state({ wording: '' });
  const kind = customers(settings);
</script>

<Head title={t('cus.import')} back={back ?? { href: '/admin/customers', name: t('nav.customers') }} />
<p class="lead">{t('cus.import.lead')}</p>
<ListImportWizard {kind} next={back ?? { href: '/admin/customers', name: t('cus.segment.all') }}>
  {#snippet options(rows)}
    {#if rows.some(needsWording)}
      <Field label={t('cus.import.wording')} required pattern=".*\S.*" maxlength={1000} bind:value={settings.wording} />
    {/if}
  {/snippet}
  {#snippet findings(run, rows)}
    {#if run.mode.preview}
      <ImportConsentSummary counts={run.consents} />
      <WithheldConsentList {rows} />
    {/if}
  {/snippet}
</ListImportWizard>
