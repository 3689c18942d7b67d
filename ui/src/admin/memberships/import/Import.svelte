<!-- Imports the members of one scheme or, without an `id`, of any. -->
<script lang="ts">
  import { word } from 'texts:admin-memberships';
  import { now } from '../../../api/now.svelte';
  import { listAddress } from '../../customers/filters';
  import { dayAt } from '../../days';
  import Head from '../../frame/Head.svelte';
  import Field from '../../kit/Field.svelte';
  import Loaded from '../../kit/Loaded.svelte';
  import { Query } from '../../kit/query.svelte';
  import type { Link } from '../../lists/kind';
  import ListImport from '../../lists/ListImport.svelte';
  import { readScheme, readSchemes } from '../read';
  import { members } from './kind';

  let { id, back }: { id: string; back?: Link } = $props();
  const today = dayAt(now());
  const settings = $state({ usualDay: '' });
  const schemes = Query.of(async () => (id ? [await readScheme(id)] : readSchemes()));
</script>

<Head
  title={word('mem.import')}
  sub={id && schemes.value?.[0]?.name}
  back={back ?? { href: '/admin/memberships', name: word('mem.memberships') }}
/>
<p class="lead">{word('mem.import.lead')}</p>
<Loaded of={schemes}>
  {#snippet children(all)}
    {#if all.length}<ListImport
        kind={members(all, today, settings)}
        next={back ?? { href: listAddress({ scheme: id }), name: word('mem.import.show') }}
      >
        {#snippet options()}
          <div class="row">
            <Field
              label={word('mem.import.usual_day')}
              optional
              type="date"
              min="1900-01-01"
              max="9999-12-31"
              bind:value={settings.usualDay}
            />
          </div>
        {/snippet}
        {#snippet findings(run)}
          {@const lapsed = run.rows.filter(({ member }) => member.valid_until < today).length}
          {#if run.unnumbered}<p class="note warn">{word('mem.import.unnumbered', { n: run.unnumbered })}</p>{/if}
          {#if lapsed}<p class="note warn">{word('mem.import.lapsed', { n: lapsed })}</p>{/if}
        {/snippet}
      </ListImport>{:else}<a class="button main" href="/admin/memberships/new">{word('mem.new')}</a>{/if}
  {/snippet}
</Loaded>
