<!-- Turns text messages about an order or a waitlist entry on and off. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { t } from 'texts:messages';

  type Props = {
    kind: 'order' | 'entry';
    about: Pick<Schemas['Order'], 'id' | 'text_messages_to' | 'text_messages_stopped'>;
    headers: Record<string, string>;
  };
  let { kind, about, headers }: Props = $props();
  const work = new Work();
  let phone = $derived(about.text_messages_to);
  let isStopped = $derived(about.text_messages_stopped);
  let typed = $state('');
  let container: HTMLElement | undefined = $state();
  const isWrong = $derived(work.problem?.pointer === '/phone');

  const change = (body: { phone: string } | { resume: true }) =>
    work.do(async () => {
      const request = { headers, body };
      const contact = await (kind === 'order'
        ? given(client.PATCH('/api/v1/orders/{order}/contact', { params: { path: { order: about.id } }, ...request }))
        : given(
            client.PATCH('/api/v1/waitlist/{entry}/contact', { params: { path: { entry: about.id } }, ...request }),
          ));
      // At a shared address, only the last digits are shown.
      if (phone?.startsWith('+')) typed = phone;
      phone = contact.phone;
      isStopped = false;
      // The button that was pressed goes away.
      container?.focus();
    });
  const add = (event: SubmitEvent) => {
    event.preventDefault();
    void change({ phone: typed });
  };
</script>

<div class="no-print" tabindex="-1" bind:this={container}>
  {#if phone}
    <p role="status">{t(isStopped ? 'messages.sms.stopped' : `messages.sms.is.${kind}`, { phone })}</p>
    <p class="row">
      {#if isStopped}
        <button class="button small" type="button" disabled={work.busy} onclick={() => change({ resume: true })}>
          {t('messages.sms.resume')}
        </button>
      {/if}
      <button class="button small" type="button" disabled={work.busy} onclick={() => change({ phone: '' })}>
        {t(isStopped ? 'messages.sms.remove' : 'messages.sms.off')}
      </button>
    </p>
  {:else}
    <form class="row" onsubmit={add}>
      <label class="field">
        <span>{t(`messages.sms.offer.${kind}`)}</span><input
          type="tel"
          inputmode="tel"
          autocomplete="tel"
          required
          maxlength="64"
          placeholder={t('form.phone')}
          aria-invalid={isWrong}
          aria-describedby={isWrong ? 'phone-wrong' : undefined}
          bind:value={typed}
        />
      </label>
      <button class="button" disabled={work.busy}>{t('messages.sms.on')}</button>
    </form>
  {/if}
  {#if isWrong}
    <p class="wrong" id="phone-wrong" role="alert">
      {t(work.problem?.reason === 'country-not-served' ? 'messages.sms.country' : 'messages.sms.wrong')}
    </p>
  {:else if work.problem}
    <ProblemBox problem={work.problem} />
  {/if}
</div>

<style>
  div {
    margin-block: var(--s4);
    outline: none;
  }
  p {
    margin-block: var(--s2);
  }
  form {
    align-items: end;
    max-inline-size: 36rem;
  }
  .field {
    flex: 1 1 14rem;
  }
</style>
