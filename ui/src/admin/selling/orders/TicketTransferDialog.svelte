<!-- Gives a ticket to somebody else, and then shows their link, which cannot be looked up later. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { openAtTop } from '$admin/kit/open-dialog';
  import Copy from '$admin/kit/Copy.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Field from '$admin/kit/Field.svelte';
  import type { Ticket } from '$admin/shared/orders/ticket-groups';
  import { t } from 'texts:admin-orders';

  type Props = { ticket: Ticket; label: string; onchange: (order: Schemas['Order']) => void; onclose: () => void };
  let { ticket, label, onchange, onclose }: Props = $props();

  let name = $state('');
  let email = $state('');
  let link = $state('');
  const body = $derived({ name: name.trim(), replace_holder: !!ticket.holder, ...(email && { email }) });

  async function transfer(headers: Record<string, string>): Promise<void> {
    const params = { path: { ticket: ticket.id } };
    const answer = await given(client.POST('/api/v1/tickets/{ticket}/transfer', { params, headers, body }));
    link = `${location.origin}/t/${ticket.id}#${answer.token}`;
    if ('id' in answer) onchange(answer);
  }
</script>

{#if link}
  <dialog class="sheet" aria-labelledby="transferred" {onclose} {@attach openAtTop}>
    <form class="stack" method="dialog">
      <h2 id="transferred">{t('order.transfer.done', { name })}</h2>
      <p>{email ? t('order.transfer.mailed', { email }) : t('order.transfer.unmailed')}</p>
      <label class="field">
        <span>{t('order.transfer.link')}</span>
        <input readonly value={link} onfocus={(event) => event.currentTarget.select()} />
        <span class="hint">{t('order.transfer.link.hint')}</span>
      </label>
      <p class="row">
        <button class="button main">{t('order.transfer.close')}</button>
        <Copy text={link} label={t('order.transfer.copy')} />
      </p>
    </form>
  </dialog>
{:else}
  <ActionDialog
    title={t('order.transfer.sure')}
    does={t('order.transfer')}
    ready={!!name.trim()}
    request={body}
    run={transfer}
    onno={onclose}
  >
    <p>
      <strong><Exact text={label} /></strong>
      {#if ticket.holder}
        <br />{t('order.holder', { name: ticket.holder.name })}
        {#if ticket.holder.email}(<Exact text={ticket.holder.email} />){/if}
      {/if}
    </p>
    <p>{t('order.transfer.effect')}</p>
    <Field label={t('order.transfer.name')} required maxlength={200} bind:value={name} />
    <Field
      label={t('order.transfer.email')}
      optional
      hint={t('order.transfer.email.hint')}
      type="email"
      maxlength={200}
      bind:value={email}
    />
  </ActionDialog>
{/if}

<style>
  h2,
  p {
    overflow-wrap: anywhere;
  }
</style>
