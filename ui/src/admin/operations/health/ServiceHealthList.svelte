<!-- One line each for cluster time, certificates, e-mail, payments and alerts. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { method } from '$admin/shared/payments/method';
  import { mailStanding, type Standing, when } from '$admin/operations/services/status-text';
  import ServiceStatusBadge from '$admin/operations/services/ServiceStatusBadge.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin+admin-health+admin-services';

  type Props = {
    health: Schemas['ClusterHealth'];
    mail: Schemas['MailStatus'] | undefined;
    time: Schemas['ClusterTimeCheck'] | undefined;
    onsettime: () => void;
  };
  type TimeCondition = 'right' | 'behind' | 'leap' | 'ahead' | 'undecided';
  let { health, mail, time, onsettime }: Props = $props();

  const has = (prefix: string) => health.conditions.some(({ kind }) => kind.startsWith(prefix));
  const attention = (): Standing => ({ text: t('system.attention'), tone: 'bad' });
  const expiresAt = $derived(health.nodes.flatMap((node) => node.certificate_expires_at ?? []).sort()[0]);
  const recipients = $derived(health.alert_recipients.join(', '));
  const payments: Standing = $derived.by(() => {
    if (has('payments')) return attention();
    if (!method.name) return { text: t('services.off'), tone: '' };
    if (method.test || method.name === 'mock') return { text: t('services.stripe.test'), tone: 'warn' };
    return { text: t('services.on'), tone: 'ok' };
  });
  const alerts: Standing = $derived.by(() => {
    if (!health.has_mail_server || !recipients) return { text: t('services.off'), tone: 'warn' };
    return has('mail') ? attention() : { text: t('services.on'), tone: 'ok' };
  });
</script>

{#snippet row(name: string, standing: Standing, detail: string, action?: Snippet)}
  <li>
    <b>{name}</b>
    <span><ServiceStatusBadge {standing} /></span>
    <span class="dim detail">{detail}</span>
    {@render action?.()}
  </li>
{/snippet}
{#snippet setTime()}
  <button class="button" type="button" onclick={onsettime}>
    {t(time?.condition === 'leap' ? 'system.time.confirm' : 'system.time.set')}…
  </button>
{/snippet}

<section class="card" aria-labelledby="service-list">
  <header>
    <h2 id="service-list">{t('nav.services')}</h2>
    <a class="push" href="/admin/services">{t('system.services')}</a>
  </header>
  <ul class="plain todo">
    {#if time}
      {const condition = $derived(time.condition as TimeCondition)}
      {@render row(
        t('system.time'),
        { text: t(`system.time.${condition}`), tone: condition === 'right' ? 'ok' : 'warn' },
        t(`system.time.${condition}.more`),
        time.change_ms ? setTime : undefined,
      )}
    {/if}
    {#if expiresAt || has('certificate')}
      {@render row(
        t('system.certificate'),
        has('certificate') ? attention() : { text: t('system.certificate.valid'), tone: 'ok' },
        expiresAt ? t('system.certificate.until', { when: when(expiresAt) }) : '',
      )}
    {/if}
    {#if mail}
      {const { last_sent_at: last, waiting } = $derived(mail.outbox)}
      {@render row(
        t('services.mail'),
        mailStanding(mail),
        t(last ? 'system.mail.last' : 'system.mail.never', { when: last ? when(last) : '', count: waiting }),
      )}
    {/if}
    {#if organization()}{@render row(t('nav.payments'), payments, method.name ?? '')}{/if}
    {@render row(
      t('system.alerts'),
      alerts,
      t(
        !health.has_mail_server ? 'system.alerts.no_server' : recipients ? 'system.alerts.to' : 'system.alerts.nobody',
        {
          addresses: recipients,
        },
      ),
    )}
  </ul>
</section>

<style>
  li {
    flex-wrap: wrap;
    row-gap: var(--s1);
  }
  b,
  b + span {
    min-inline-size: 6.5rem;
  }
  .detail {
    flex: 1 1 14rem;
    overflow-wrap: anywhere;
  }
</style>
