<!-- Creates and revokes the link with which a promoter follows an event's sales. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Copy from '$admin/kit/Copy.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin-event';

  let { event }: { event: string } = $props();
  const PATH = '/api/v1/events/{event}/promoter-link';
  const params = $derived({ path: { event } });
  const work = new Work();
  let url: string | null | undefined = $state();
  let isAsking = $state(false);

  const load = () => work.do(async () => ({ url } = await given(client.GET(PATH, { params }))));
  const create = () => work.do(async () => ({ url } = await given(client.PUT(PATH, { params }))));
  const revoke = () =>
    work.do(async () => {
      isAsking = false;
      await given(client.DELETE(PATH, { params }));
      url = null;
    });
  onMount(load);
</script>

<section class="card">
  <header><h2 id="promoter">{t('event.promoter')}</h2></header>
  <div class="in stack">
    <p class="dim">{t('event.promoter.more')}</p>
    {#if work.problem}<Refusal problem={work.problem} retry={load} />{/if}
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
        <button class="button stop push" type="button" disabled={work.busy} onclick={() => (isAsking = true)}>
          {t('event.promoter.revoke')}
        </button>
      </div>
    {:else if !work.problem}
      <button class="button" type="button" disabled={work.busy} onclick={create}>
        {t('event.promoter.create')}
      </button>
    {/if}
  </div>
</section>
{#if isAsking}
  <Confirm
    title={t('event.promoter.sure')}
    does={t('event.promoter.revoke')}
    grave
    onyes={revoke}
    onno={() => (isAsking = false)}
  >
    <p>{t('event.promoter.sure.more')}</p>
  </Confirm>
{/if}
