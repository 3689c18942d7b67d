<!-- Who bought an order, and what staff note of it: changed here. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { say } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { split } from '$admin/shared/customers/customer-form';
  import { hasEmail } from '$admin/shared/customers/household';
  import { replaceCodes } from '$admin/shared/customers/replace-codes';
  import NewAddress from '$admin/shared/customers/AddressChangeNotice.svelte';
  import NewCodes from '$admin/shared/customers/ReplaceCodesCheckbox.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { tell } from 'texts:admin';

  let { order, onsaved }: { order: Schemas['Order']; onsaved: (now: Schemas['Order']) => void } = $props();
  const work = new Work();
  let saved = $state(false);

  const known = () => ({ name: order.buyer.name ?? '', email: order.buyer.email ?? '', phone: order.buyer.phone ?? '', note: order.note ?? '' });
  // Made anew for each order.
  let now = $state(known());
  // Linking the order to another customer can change its buyer, which saving this form must not undo.
  const { name, email, phone } = $derived(known());
  $effect(() => void Object.assign(now, { name, email, phone }));
  let replacesCodes = $state(false);
  const isMoving = $derived(!!order.buyer.email && !!now.email.trim() && !hasEmail([order.buyer.email], now.email.trim()));

  /** Only what is different: what somebody else changed meanwhile stays. */
  const save = (event: Event) => {
    event.preventDefault();
    saved = false;
    const before = known();
    const buyer = Object.fromEntries((['name', 'email', 'phone'] as const).filter((one) => now[one].trim() !== before[one]).map((one) => [one, now[one].trim()]));
    const note = now.note.trim() === before.note ? {} : { note: now.note.trim() };
    void work.do(async () => {
      const params = { path: { order: order.id } };
      let changed = await given(client.PATCH('/api/v1/orders/{order}', { params, body: { buyer, ...note } }));
      if (isMoving && replacesCodes) {
        await replaceCodes(changed);
        changed = await given(client.GET('/api/v1/orders/{order}', { params }));
      }
      onsaved(changed);
      [saved, replacesCodes] = [true, false];
    });
  };
</script>

<details>
  <summary>{tell('order.change')}</summary>
  <form class="stack" onsubmit={save}>
    <label class="field"><span>{say('form.name')}</span><input maxlength="200" autocomplete="off" bind:value={now.name} /></label>
    <label class="field"><span>{say('form.email')}</span><input type="email" maxlength="200" autocomplete="off" bind:value={now.email} /></label>
    <NewAddress before={split(order.buyer.email ?? '')} now={split(now.email)} />
    <NewCodes owners={isMoving ? [order] : []} why="address" bind:checked={replacesCodes} />
    <label class="field"><span>{say('form.phone')}</span><input type="tel" maxlength="64" autocomplete="off" bind:value={now.phone} /></label>
    <p class="small" aria-live="polite">{order.text_messages_to ? tell(order.text_messages_stopped ? 'order.texts.stopped' : 'order.texts', { phone: order.text_messages_to }) : tell('order.texts.none')}</p>
    <label class="field"><span>{tell('order.note')}</span><textarea rows="3" maxlength="2000" bind:value={now.note}></textarea></label>
    {#if work.problem}<Refusal problem={work.problem} />{/if}
    <p class="row"><button class="button" disabled={work.busy}>{say('save')}</button><span role="status">{saved ? tell('order.saved') : ''}</span></p>
  </form>
</details>

<style>
  textarea { inline-size: 100%; }
</style>
