<!-- Creates and revokes the link with which a promoter follows an event's sales. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Copy from '$admin/kit/Copy.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin-event';

  let { event }: { event: string } = $props();
  const PATH = '/api/v1/events/{event}/promoter-link';
  const params = $derived({ path: { event } });
  const work = new Work();
  const link = Query.of(async () => (await given(client.GET(PATH, { params }))).url ?? null);
  const url = $derived(link.value);
  let isAsking = $state(false);

  const create = () => work.do(async () => link.set((await given(client.PUT(PATH, { params }))).url ?? null));
  async function revoke(headers: Record<string, string>): Promise<void> {
    await given(client.DELETE(PATH, { params, headers }));
    link.set(null);
    isAsking = false;
  }
</script>

<section class="card">
  <header><h2 id="promoter">{t('event.promoter')}</h2></header>
  <div class="in stack">
    <p class="dim">{t('event.promoter.more')}</p>
    {#if link.problem}<Refusal problem={link.problem} retry={link.reload} />{/if}
    {#if work.problem}<Refusal problem={work.problem} />{/if}
    {#if url}
      <input
        class="input"
        readonly
        aria-labelledby="promoter"
        value={url}
        onfocus={({ currentTarget }) => currentTarget.select()}
      />
      <div class="row">
        <Copy text={url} label={t('event.promoter.copy')} />
        <button class="button stop push" type="button" onclick={() => (isAsking = true)}>
          {t('event.promoter.revoke')}
        </button>
      </div>
    {:else if !link.problem}
      <button class="button" type="button" disabled={work.busy || link.isLoading} onclick={create}>
        {t('event.promoter.create')}
      </button>
    {/if}
  </div>
</section>
{#if isAsking}
  <ActionDialog
    title={t('event.promoter.sure')}
    does={t('event.promoter.revoke')}
    grave
    run={revoke}
    onno={() => (isAsking = false)}
  >
    <p>{t('event.promoter.sure.more')}</p>
  </ActionDialog>
{/if}
