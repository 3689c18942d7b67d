<!-- Imports statements, and lists what needs a decision, what is still awaited and all that came in. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { tell } from 'texts:admin';
  import Awaited from './Awaited.svelte';
  import Credits from './Credits.svelte';
  import { inFours } from './credits';
  import ImportStatements from './StatementImportPanel.svelte';
  import { statementQueue } from './statement-queue.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { word } from 'texts:admin-bank';

  let { view }: { view: string } = $props();
  const TABS = ['open', 'awaited', 'credits'] as const;
  const tab = $derived(TABS.find((one) => one === view) ?? 'open');
  const work = new Work();
  let account: Schemas['BankAccount'] | undefined = $state.raw();
  const queue = statementQueue();

  const load = () => work.do(async () => (account = await given(client.GET('/api/v1/bank-account'))));
  onMount(load);
</script>

<Head title={tell('nav.bank')}>
  {#snippet sub()}{#if account?.iban}<Exact text={inFours(account.iban)} /> <span class="tag" class:ok={account.offered}>{word(account.offered ? 'bank.on' : 'bank.off')}</span>{/if}{/snippet}
  {#if account?.iban && may('manage')}<a class="button" href="/admin/bank/settings">{word('bank.settings')}</a>{/if}
</Head>
{#if work.problem}<Refusal problem={work.problem} retry={load} />
{:else if !account}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{:else if !account.iban}
  <div class="card empty"><h2>{word('bank.none')}</h2><p>{word('bank.none.more')}</p>{#if may('manage')}<a class="button main" href="/admin/bank/settings">{word('bank.none.do')}</a>{/if}</div>
{:else}
  {#if may('bank')}<ImportStatements currency={account.currency} />{/if}
  <nav class="either views" aria-label={tell('nav.bank')}>
    {#each TABS as one (one)}<a href="/admin/bank{one === 'open' ? '' : `/${one}`}" aria-current={one === tab ? 'page' : undefined}>{word(`bank.tab.${one}`)}</a>{/each}
  </nav>
  {#key queue.imports}{#if tab === 'awaited'}<Awaited />{:else}<Credits open={tab === 'open'} />{/if}{/key}
{/if}
