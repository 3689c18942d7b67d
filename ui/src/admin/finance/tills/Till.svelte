<!-- The till: your own at /admin/till, or any session by its id. `?close` starts cashing up. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { go, here } from '$lib/navigation/router.svelte';
  import TillMovements from './TillMovementList.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import RegisterNote from '$admin/finance/register/CashRegisterNotice.svelte';
  import { may, usesOtherRegister } from '$admin/shared/session/session.svelte';
  import { tell } from 'texts:admin';
  import Closed from './Closed.svelte';
  import Closing from './Closing.svelte';
  import History from './History.svelte';
  import Opening from './Opening.svelte';
  import Others from './Others.svelte';
  import Postings from './TillPostingTable.svelte';
  import Running from './Running.svelte';
  import type { Drawer, Till } from './till';
  import { word } from 'texts:admin-till';

  let { id }: { id: string } = $props();
  const REFRESH_MS = 5_000;

  // While cashing up, the figures must not change under the clerk's hands. The server refuses to close if they are out of date.
  const tills = Query.of(read, { everyMs: REFRESH_MS, isPaused: (): boolean => cashingUp || till?.state === 'closed' });
  const { till, steps, drawers = [], open = [] } = $derived(tills.value ?? {});
  const { problem, reload: load } = $derived(tills);

  const closed = new Paged((query) => given(client.GET('/api/v1/tills', { params: { query: { ...query, state: 'closed' } } })));
  const cashingUp = $derived(may('sell') && till?.state === 'open' && new URLSearchParams(here.query).has('close'));

  async function read(): Promise<{ till?: Till; steps?: Schemas['CurrentTill']['cash_steps']; drawers?: Drawer[]; open?: Till[] }> {
    if (id) return { till: await given(client.GET('/api/v1/tills/{till}', { params: { path: { till: id } } })) };
    if (!may('sell')) {
      go('/admin/closings', true);
      return {};
    }
    const [current, all] = await Promise.all([
      given(client.GET('/api/v1/tills/current')),
      every((query) => given(client.GET('/api/v1/tills', { params: { query: { ...query, state: 'open' } } }))),
    ]);
    return { till: current.till ?? undefined, steps: current.cash_steps, drawers: current.drawers, open: all };
  }
  function show(changed: Till): void {
    tills.set({ ...tills.value, till: changed });
    if (changed.state === 'closed') go(`/admin/till/${changed.id}`, true);
    else if (here.query) go(here.path, true);
  }
  onMount(() => {
    if (!id) void closed.more();
  });
</script>

{#snippet refusal()}{#if !id && !cashingUp}<RegisterNote />{/if}{#if problem}<Refusal {problem} retry={load} />{/if}{/snippet}

{#if till?.closing}
  <Closed {till} closing={till.closing} />
{:else if till && cashingUp}
  <Closing {till} reload={load} onclosed={show} notice={refusal} />
{:else if till}
  <Running {till} own={!id} onchange={show} notice={refusal} />
{:else if !id && usesOtherRegister()}
  <Head title={word('till')} />
  <p>{word('till.removed')} {#if may('manage')}<a href="/admin/register">{tell('nav.register')}</a>{/if}</p>
{:else if steps && (closed.items || closed.problem)}
  <Opening {steps} {drawers} {open} closed={closed.items ?? []} onopened={show} notice={refusal} />
{:else}
  <Head title={word('till')} />
  {@render refusal()}
  {#if !problem}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}
{/if}
{#if till}<Postings {till} oncorrected={load} />{/if}
{#if till?.movements.length && !cashingUp}{#key till.movements.length}<TillMovements till={till.id} oncorrected={load} />{/key}{/if}
{#if steps && !cashingUp}
  <div class="stack lists">
    <Others tills={open.filter((one) => one.id !== till?.id)} />
    <History {closed} />
  </div>
{/if}

<style>
  .lists { margin-block-start: var(--gap); }
</style>
