<!-- One webhook, new or with its deliveries. A secret is shown once, right after it was made; nothing keeps it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { copy } from '$lib/components/copy';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import Deliveries from './Deliveries.svelte';
  import Settings from './Settings.svelte';
  import Standing from './Standing.svelte';
  import { word } from 'texts:admin-webhooks';

  let { id }: { id: string } = $props();
  const isNew = untrack(() => id === 'new');
  const work = new Work();
  const stored = Query.of(async () => (isNew ? undefined : given(client.GET('/api/v1/webhooks/{webhook}', { params: { path: { webhook: id } } }))), { everyMs: 2_000, isPaused: () => isNew });
  const { value: webhook, problem: unread } = $derived(stored);
  let [secret, copied, saved] = $state(['', false, false]);
  let asks: 'secret' | 'delete' | undefined = $state();
  const params = $derived({ path: { webhook: webhook?.id ?? id } });

  const write = (request: () => Promise<Schemas['Webhook']>) => work.do(async () => {
    [asks, saved] = [undefined, false];
    const written = await request();
    stored.set(written);
    if (written.secret) [secret, copied] = [written.secret, false];
  }).then(() => scrollTo(0, 0));
  const patch = (body: Schemas['WebhookPatch']) => write(() => given(client.PATCH('/api/v1/webhooks/{webhook}', { params, body })));
  async function save(body: Schemas['WebhookPatch']): Promise<void> {
    await patch(body);
    saved = !work.problem;
  }
  const remove = () => work.do(async () => {
    asks = undefined;
    await given(client.DELETE('/api/v1/webhooks/{webhook}', { params }));
    go('/admin/webhooks');
  });
  const problem = $derived(work.problem ?? unread);
</script>

<Head title={webhook ? webhook.description || webhook.url.split('/')[2] || word('hooks') : word(isNew ? 'hooks.new' : 'hooks')} back={{ href: '/admin/webhooks', name: word('hooks') }}>
  {#if webhook && !isNew}
    {@const enabled = !webhook.enabled}
    <Standing {webhook} />
    <button class="button" class:main={enabled} type="button" disabled={work.busy} onclick={() => patch({ enabled })}>{word(enabled ? 'hooks.switch.on' : 'hooks.switch.off')}</button>
    <button class="button" type="button" disabled={work.busy} onclick={() => (asks = 'secret')}>{word('hooks.secret.new')}</button>
    <button class="button stop" type="button" disabled={work.busy} onclick={() => (asks = 'delete')}>{word('hooks.delete')}</button>
  {/if}
</Head>
<div class="stack">
  {#if problem}<Refusal {problem} />{/if}
  {#if saved}<div class="note good" role="status"><p>{word('hooks.saved')}</p></div>{/if}
  {#if webhook?.disabled_reason}<div class="note warn" role="status"><p>{word(`hooks.off.${webhook.disabled_reason}`)} {word('hooks.off.more')}</p></div>{/if}
  {#if secret && webhook}
    <section class="card secret" aria-labelledby="secret">
      <header><h2 id="secret">{word('hooks.secret')}</h2></header>
      <div class="in stack">
        <p role="status">{word('hooks.secret.once')}</p>
        <p class="row"><code data-secret>{secret}</code><button class="button" type="button" onclick={async () => (copied = await copy(secret))}>{word(copied ? 'hooks.copied' : 'hooks.copy')}</button></p>
        {#if isNew}<a class="button main" href="/admin/webhooks/{webhook.id}">{word('hooks.continue')}</a>{/if}
      </div>
    </section>
  {/if}
  {#if isNew}{#if !webhook}<Settings busy={work.busy} onsave={(body) => write(() => given(client.POST('/api/v1/webhooks', { body })))} />{/if}
  {:else if webhook}<div class="cols even"><Deliveries {webhook} /><Settings {webhook} busy={work.busy} onsave={save} /></div>
  {:else if !problem}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}
</div>
{#if asks === 'secret'}
  <Confirm title={word('hooks.secret.sure')} does={word('hooks.secret.new')} onyes={() => write(() => given(client.POST('/api/v1/webhooks/{webhook}/secret', { params })))} onno={() => (asks = undefined)}><p>{word('hooks.secret.sure.more')}</p></Confirm>
{:else if asks === 'delete'}
  <Confirm title={word('hooks.delete.sure')} does={word('hooks.delete')} grave onyes={remove} onno={() => (asks = undefined)}><p>{word('hooks.delete.sure.more')}</p></Confirm>
{/if}

<style>
  .secret { max-inline-size: 42rem; }
  .secret .row { flex-wrap: nowrap; align-items: center; justify-content: space-between; }
  code { overflow-wrap: anywhere; min-inline-size: 0; user-select: all; }
</style>
