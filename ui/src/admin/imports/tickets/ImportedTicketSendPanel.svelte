<!-- Sends imported customers their new tickets. Nobody is written to before staff say so. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { playing } from '$admin/shared/showtimes/programme';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-moving';

  const path = { params: { path: { organization: organization() ?? '' } } };
  const work = new Work();
  const imports = Query.of(() => given(client.GET('/api/v1/organizations/{organization}/imports', path)));
  const untold = $derived(imports.value?.untold ?? 0);
  /** Performances with tickets that buyers cannot see yet. */
  let drafts = $state(0);
  let asks = $state(false);
  let sent: number | undefined = $state();

  async function ask(): Promise<void> {
    const sold = (await playing()).filter(({ showtime }) => showtime.places.sold);
    drafts = sold.filter(({ showtime }) => [showtime.state, showtime.event_state].includes('draft')).length;
    asks = true;
  }
  async function send(headers: Record<string, string>): Promise<void> {
    ({ sent } = await given(client.POST('/api/v1/organizations/{organization}/imports/tickets', { ...path, headers })));
    asks = false;
    await imports.reload();
  }
</script>

{#if sent !== undefined}<p class="note good" role="status">{t('moving.sent', { n: sent })}</p>{/if}
{#if imports.problem}<Refusal problem={imports.problem} retry={imports.reload} />{/if}
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if untold}
  <section class="card" data-untold={untold}>
    <div class="in stack">
      <p>{t('moving.send.more', { n: untold })}</p>
      <button class="button" type="button" disabled={work.busy || imports.isLoading} onclick={() => work.do(ask)}>
        {t('moving.send')}
      </button>
    </div>
  </section>
{/if}
{#if asks}
  <ActionDialog
    title={t('moving.send.sure', { n: untold })}
    does={t('moving.send')}
    ready={!drafts}
    run={send}
    onno={() => (asks = false)}
  >
    <p>{drafts ? t('moving.send.drafts', { n: drafts }) : t('moving.send.sure.more')}</p>
  </ActionDialog>
{/if}
