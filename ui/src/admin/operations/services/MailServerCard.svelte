<!-- The mail server in use, and testing, changing and removing it. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { who } from '$admin/shared/session/session.svelte';
  import MailFailureNotice from './MailFailureNotice.svelte';
  import MailServerForm from './MailServerForm.svelte';
  import MailServerErrorNotice from './MailServerErrorNotice.svelte';
  import { mailStanding, when } from './status-text';
  import ServiceStatusBadge from './ServiceStatusBadge.svelte';
  import { t } from 'texts:admin+admin-services';

  let { status, reload }: { status: Schemas['MailStatus']; reload: () => Promise<void> } = $props();
  const testing = new Work();
  const { source, server, pause, outbox } = $derived(status);
  let heading: HTMLElement | undefined = $state();
  // svelte-ignore state_referenced_locally
  let isEditing = $state(source === 'none' && location.hash === '#mail');
  let isAsking = $state(false);
  let isSent = $state(false);

  async function edit(isOpen: boolean): Promise<void> {
    [isEditing, isSent, testing.problem] = [isOpen, false, undefined];
    // The button that was pressed is gone.
    await tick();
    heading?.focus();
  }
  async function onsaved(): Promise<void> {
    await reload();
    await edit(false);
  }
  const sendTest = () =>
    testing.do(async () => {
      isSent = false;
      await given(client.POST('/api/v1/cluster/mail/test', { body: { to: who() } }));
      isSent = true;
    });
  async function turnOff(): Promise<void> {
    await given(client.DELETE('/api/v1/cluster/mail/settings'));
    isAsking = false;
    await onsaved();
  }
</script>

<section class="card" id="mail" aria-labelledby="mail-title">
  <header>
    <h2 id="mail-title" tabindex="-1" bind:this={heading}>{t('services.mail')}</h2>
    <ServiceStatusBadge standing={mailStanding(status)} />
    <a class="push" href="/admin/outbox">{t('nav.outbox')}</a>
  </header>
  <div class="in stack">
    {#if isEditing}
      <MailServerForm {status} {onsaved} oncancel={() => edit(false)} />
    {:else}
      {#if source !== 'saved'}<p>{t(`services.mail.from.${source}`)}</p>{/if}
      {#if source === 'saved' && status.secret_lost}
        <p class="note bad">{t('services.mail.secret_lost')}</p>
      {:else if pause}
        <MailFailureNotice
          title={t('services.mail.since', { when: when(pause.since) })}
          cause={pause.cause}
          reply={pause.reply}
        />
      {/if}
      <dl class="pairs">
        {#if server}
          <dt>{t('services.mail.host')}</dt>
          <dd translate="no">{server.host}:{server.port}</dd>
          <dt>{t('services.mail.sender')}</dt>
          <dd translate="no">{server.sender}</dd>
        {/if}
        {#if server && outbox.last_sent_at}
          <dt>{t('services.mail.last')}</dt>
          <dd>{when(outbox.last_sent_at)}</dd>
        {/if}
        <dt>{t('services.mail.waiting')}</dt>
        <dd>{t('services.mail.count', { n: outbox.waiting })}</dd>
      </dl>
      {#if testing.problem}<MailServerErrorNotice problem={testing.problem} />{/if}
      <p class="row">
        {#if server}
          <button class="button" type="button" disabled={testing.busy} onclick={sendTest}>
            {t('services.mail.test')}
          </button>
        {/if}
        {#if source === 'none' || source === 'saved'}
          <button class={['button', { main: !server }]} type="button" onclick={() => edit(true)}>
            {t(server ? 'services.change' : 'services.mail.set_up')}
          </button>
        {/if}
        {#if status.has_saved}
          <button class="button stop" type="button" onclick={() => (isAsking = true)}>
            {t(source === 'saved' ? 'services.turn_off' : 'services.mail.remove')}
          </button>
        {/if}
        <span role="status">
          {#if testing.busy}{t('services.trying')}{:else if isSent}{t('services.mail.sent', { to: who() })}{/if}
        </span>
      </p>
    {/if}
  </div>
</section>
{#if isAsking}
  {const does = $derived(t(source === 'saved' ? 'services.turn_off' : 'services.mail.remove'))}
  <ActionDialog title={t('services.mail.off')} {does} grave run={turnOff} onno={() => (isAsking = false)}>
    <p>{t(source === 'saved' ? 'services.mail.off.more' : 'services.mail.off.unused')}</p>
  </ActionDialog>
{/if}
