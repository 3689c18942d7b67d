<!-- Gives a ticket to somebody else, and then shows their link, which cannot be looked up later. -->
<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import { say } from '../../i18n/words.svelte';
  import Exact from '../../parts/Exact.svelte';
  import { Work } from '../../parts/work.svelte';
  import Copy from '../books/Copy.svelte';
  import Confirm from '../Confirm.svelte';
  import { Once } from '../kit/once';
  import Refusal from '../Refusal.svelte';
  import type { Ticket } from './groups';
  import { word } from 'texts:admin-orders';

  type Props = { ticket: Ticket; label: string; onchange: (order: Schemas['Order']) => void; onclose: () => void };
  let { ticket, label, onchange, onclose }: Props = $props();

  const work = new Work();
  const once = new Once();
  let name = $state('');
  let email = $state('');
  let link = $state('');

  async function transfer(): Promise<void> {
    const params = { path: { ticket: ticket.id } };
    const body = { name: name.trim(), ...(email && { email }) };
    const answer = await once.send((headers) =>
      given(client.POST('/api/v1/tickets/{ticket}/transfer', { params, headers, body })),
    );
    link = `${location.origin}/t/${ticket.id}#${answer.token}`;
    if ('id' in answer) onchange(answer);
  }
</script>

{#if link}
  <dialog class="sheet" aria-labelledby="transferred" {onclose} {@attach (sheet) => sheet.showModal()}>
    <form class="stack" method="dialog">
      <h2 id="transferred">{word('order.transfer.done', { name })}</h2>
      <p>{email ? word('order.transfer.mailed', { email }) : word('order.transfer.unmailed')}</p>
      <label class="field">
        <span>{word('order.transfer.link')}</span>
        <input readonly value={link} onfocus={(event) => event.currentTarget.select()} />
        <span class="hint">{word('order.transfer.link.hint')}</span>
      </label>
      <p class="row">
        <button class="button main">{word('order.transfer.close')}</button>
        <Copy text={link} label={word('order.transfer.copy')} />
      </p>
    </form>
  </dialog>
{:else}
  <Confirm
    title={word('order.transfer.sure')}
    does={word('order.transfer')}
    busy={work.busy}
    ready={!!name.trim()}
    onyes={() => work.do(transfer)}
    onno={onclose}
  >
    <p>
      <strong><Exact text={label} /></strong>
      {#if ticket.holder}
        <br />{word('order.holder', { name: ticket.holder.name })}
        {#if ticket.holder.email}(<Exact text={ticket.holder.email} />){/if}
      {/if}
    </p>
    <p>{word('order.transfer.effect')}</p>
    <label class="field">
      <span>{word('order.transfer.name')}</span>
      <input required maxlength="200" autocomplete="off" bind:value={name} />
    </label>
    <label class="field">
      <span>{word('order.transfer.email')} <span class="dim">{say('optional')}</span></span>
      <input type="email" maxlength="200" autocomplete="off" bind:value={email} />
      <span class="hint">{word('order.transfer.email.hint')}</span>
    </label>
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </Confirm>
{/if}

<style>
  h2,
  p {
    overflow-wrap: anywhere;
  }
</style>
