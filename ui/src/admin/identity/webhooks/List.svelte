<!-- The organization's webhooks, and how each is doing. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import Standing from './Standing.svelte';
  import { word } from 'texts:admin-webhooks';

  const webhooks = new Paged<Schemas['Webhook']>((query) => given(client.GET('/api/v1/webhooks', { params: { query } })));
  repeat(5_000, () => webhooks.load());
</script>

<Head title={word('hooks')} sub={word('hooks.sub')}><a class="button main" href="/admin/webhooks/new">{word('hooks.new')}</a></Head>
{#if webhooks.problem}<Refusal problem={webhooks.problem} retry={() => webhooks.load()} />{/if}
{#if webhooks.items?.length}
  <section class="card">
    <table class="list-table cards">
      <thead><tr><th scope="col">{word('hooks.url')}</th><th scope="col">{word('hooks.types')}</th><th scope="col">{word('hooks.state')}</th></tr></thead>
      <tbody>
        {#each webhooks.items as webhook (webhook.id)}
          <tr data-webhook={webhook.url}>
            <th scope="row" class="whole"><a href="/admin/webhooks/{webhook.id}">{webhook.description || webhook.url}</a>{#if webhook.description}<br /><span class="small dim" translate="no">{webhook.url}</span>{/if}</th>
            <td class="whole">{#if webhook.types.includes('*')}{word('hooks.all')}{:else}<span translate="no">{webhook.types.join(', ')}</span>{/if}</td>
            <td class="whole"><Standing {webhook} /></td>
          </tr>
        {/each}
      </tbody>
    </table>
  </section>
{:else if webhooks.items}<div class="card empty"><h2>{word('hooks.none')}</h2><p>{word('hooks.none.more')}</p></div>
{:else if !webhooks.problem}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}

<style>
  tbody th { overflow-wrap: anywhere; }
  tbody :is(th, td) { padding-block: var(--s2); }
</style>
