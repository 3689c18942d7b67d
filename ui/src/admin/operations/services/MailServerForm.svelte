<!-- The mail server's settings. They can be tested before they are saved. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { sayIf } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { TOPICS } from '$admin/shared/navigation/help';
  import Field from '$admin/kit/Field.svelte';
  import { who } from '$admin/shared/session/session.svelte';
  import { keepsSecret, PRESETS, toForm, toRequest, USUAL_PORTS } from './mail';
  import MailServerErrorNotice from './MailServerErrorNotice.svelte';
  import { t } from 'texts:admin-services';

  type Props = { status: Schemas['MailStatus']; onsaved: () => Promise<void>; oncancel: () => void };
  let { status, onsaved, oncancel }: Props = $props();
  const QUOTA = { type: 'number', min: 0, max: 50_000 } as const;
  const work = new Work();
  const form = $state(untrack(() => toForm(status.server)));
  let to = $state(who());
  let sentTo = $state('');

  const isKept = $derived(!status.secret_lost && keepsSecret(form, status.server));
  const isMicrosoft = $derived(form.signIn === 'microsoft');
  const mistake = $derived(sayIf(`services.wrong${work.problem?.pointer?.replaceAll('/', '.') ?? ''}`));
  const wrong = (pointer: string) => (work.problem?.pointer === pointer ? (mistake ?? '') : '');

  function followSecurity(): void {
    if (Object.values<number | null>(USUAL_PORTS).includes(form.port)) form.port = USUAL_PORTS[form.security];
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    if (work.busy) return;
    const [isSaving, body] = [event.submitter?.dataset.saves !== undefined, toRequest(form)];
    sentTo = '';
    void work.do(async () => {
      if (isSaving) {
        await given(client.PUT('/api/v1/cluster/mail/settings', { body }));
        await onsaved();
      } else {
        await given(client.POST('/api/v1/cluster/mail/test', { body: { ...body, to } }));
        sentTo = to;
      }
    });
  }
</script>

<form class="stack" onsubmit={submit} oninput={() => (sentTo = '')}>
  <div class="fields">
    <label class="field">
      <span>{t('services.mail.provider')}</span>
      <select onchange={({ currentTarget }) => Object.assign(form, PRESETS[currentTarget.value])}>
        <option value="">{t('services.mail.provider.other')}</option>
        {#each Object.entries(PRESETS) as [name, { host }] (name)}
          <option selected={host === form.host}>{name}</option>
        {/each}
      </select>
    </label>
    <Field
      verbatim
      label={t('services.mail.host')}
      required
      placeholder="smtp.example.org"
      hint={form.host === 'smtp.mailgun.org' ? t('services.mail.mailgun') : ''}
      refused={wrong('/server/host')}
      bind:value={form.host}
    />
  </div>
  <div class="fields">
    <label class="field">
      <span>{t('services.mail.security')}</span>
      <select bind:value={form.security} onchange={followSecurity}>
        <option value="tls">TLS</option>
        <option value="starttls">STARTTLS</option>
        <option value="none">{t('services.mail.security.none')}</option>
      </select>
      <span class="wrong" role="alert" hidden={!wrong('/server/security')}>{wrong('/server/security')}</span>
    </label>
    <Field label={t('services.mail.port')} type="number" required min="1" max="65535" bind:value={form.port} />
  </div>
  <div class="fields">
    <label class="field">
      <span>{t('services.mail.sign_in')}</span>
      <select bind:value={form.signIn}>
        <option value="password">{t('services.mail.sign_in.password')}</option>
        <option value="microsoft">Microsoft 365 (OAuth)</option>
        <option value="none">{t('services.mail.sign_in.none')}</option>
      </select>
    </label>
    {#if form.signIn !== 'none'}
      <Field
        verbatim
        label={t(isMicrosoft ? 'services.mail.mailbox' : 'services.mail.user')}
        required
        bind:value={form.user}
      />
    {/if}
  </div>
  {#if isMicrosoft}
    <p class="small dim">
      {t('services.mail.microsoft')}
      <a href={TOPICS.microsoft} target="_blank">{t('services.mail.microsoft.steps')}</a>
    </p>
    <div class="fields">
      <Field
        verbatim
        label={t('services.mail.tenant')}
        required
        refused={wrong('/server/oauth/token_url')}
        bind:value={form.tenant}
      />
      <Field verbatim label={t('services.mail.client')} required bind:value={form.clientId} />
    </div>
  {/if}
  {#if form.signIn !== 'none'}
    <Field
      verbatim
      label={t(isMicrosoft ? 'services.mail.client_secret' : 'services.mail.password')}
      type="password"
      autocomplete="new-password"
      maxlength={900}
      required={!isKept}
      hint={t(isKept ? 'services.secret.kept' : status.server ? 'services.secret.again' : 'services.secret.new')}
      refused={wrong('/secret')}
      bind:value={form.secret}
    />
  {/if}
  <div class="fields">
    <Field
      verbatim
      label={t('services.mail.sender')}
      required
      placeholder="tickets@example.org"
      hint={t('services.mail.sender.hint')}
      refused={wrong('/server/sender')}
      bind:value={form.sender}
    />
    <Field verbatim label={t('services.mail.reply_to')} refused={wrong('/server/reply_to')} bind:value={form.replyTo} />
  </div>
  <fieldset class="stack">
    <legend class="strong">{t('services.mail.limits')}</legend>
    <p class="small dim">{t('services.mail.limits.hint')}</p>
    {#if form.host === 'smtp.gmail.com'}<p class="small dim">{t('services.mail.gmail')}</p>{/if}
    <div class="fields limits">
      <Field verbatim label={t('services.mail.per_minute')} {...QUOTA} bind:value={form.perMinute} />
      <Field verbatim label={t('services.mail.per_hour')} {...QUOTA} bind:value={form.perHour} />
      <Field verbatim label={t('services.mail.per_day')} {...QUOTA} bind:value={form.perDay} />
      <Field
        label={t('services.mail.connections')}
        type="number"
        required
        min="1"
        max="64"
        bind:value={form.connections}
      />
    </div>
  </fieldset>
  <Field verbatim label={t('services.mail.test.to')} type="email" refused={wrong('/to')} bind:value={to} />
  {#if work.problem && !mistake}<MailServerErrorNotice problem={work.problem} />{/if}
  {#if status.outbox.waiting || status.outbox.too_old}
    <p class="note warn">
      {#if status.outbox.waiting}{t('services.mail.will_go', { n: status.outbox.waiting })}{/if}
      {#if status.outbox.too_old}{t('services.mail.too_old', { n: status.outbox.too_old })}{/if}
    </p>
  {/if}
  <p class="row">
    <button class="button" aria-disabled={work.busy}>{t('services.mail.test')}</button>
    <button class="button main" aria-disabled={work.busy} data-saves>{t('services.save')}</button>
    <button class="button quiet" type="button" onclick={oncancel}>{t('services.cancel')}</button>
    <span role="status">
      {#if work.busy}{t('services.trying')}{:else if sentTo}{t('services.mail.sent.unsaved', { to: sentTo })}{/if}
    </span>
  </p>
</form>

<style>
  fieldset.stack {
    gap: var(--s2);
    margin: 0;
    padding: 0;
    border: 0;
    min-inline-size: 0;
  }
  legend {
    padding: 0;
  }
  .fields.limits {
    grid-template-columns: repeat(auto-fit, minmax(7rem, 1fr));
  }
  .wrong[hidden] {
    display: none;
  }
</style>
