<!-- Imports customers, with what they have said about marketing. -->
<script lang="ts">
  import { tell } from 'texts:admin';
  import { word } from 'texts:admin-customers';
  import Head from '../../frame/Head.svelte';
  import Field from '../../kit/Field.svelte';
  import type { Link } from '../../lists/kind';
  import ListImport from '../../lists/ListImport.svelte';
  import ConsentCounts from './ConsentCounts.svelte';
  import { customers } from './kind';
  import { needsWording } from './rows';
  import WithheldConsents from './WithheldConsents.svelte';

  let { back }: { id: string; back?: Link } = $props();
  const settings = $state({ wording: '' });
  const kind = customers(settings);
</script>

<Head title={word('cus.import')} back={back ?? { href: '/admin/customers', name: tell('nav.customers') }} />
<p class="lead">{word('cus.import.lead')}</p>
<ListImport {kind} next={back ?? { href: '/admin/customers', name: word('cus.segment.all') }}>
  {#snippet options(rows)}
    {#if rows.some(needsWording)}
      <Field
        label={word('cus.import.wording')}
        required
        pattern=".*\S.*"
        maxlength={1000}
        bind:value={settings.wording}
      />
    {/if}
  {/snippet}
  {#snippet findings(run, rows)}
    {#if run.mode.preview}
      <ConsentCounts counts={run.consents} />
      <WithheldConsents {rows} />
    {/if}
  {/snippet}
</ListImport>
