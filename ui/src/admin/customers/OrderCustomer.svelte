<!-- On an order: the link to its customer, and giving it to another. -->
<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import Choose from './Choose.svelte';
  import Chosen from './Chosen.svelte';
  import type { Customer } from './customer';
  import { word } from 'texts:admin-customers';

  let { order, onchange }: { order: Schemas['Order']; onchange: () => Promise<void> } = $props();
  let isChoosing = $state(false);
  const title = $derived(word(order.customer ? 'cus.order.move' : 'cus.order.link'));

  async function link({ id }: Customer): Promise<void> {
    const params = { path: { customer: id, order: order.id } };
    await given(client.PUT('/api/v1/customers/{customer}/orders/{order}', { params }));
    await onchange();
    isChoosing = false;
  }
</script>

{#if order.customer}<Chosen id={order.customer} />{/if}
<button class="button quiet" type="button" onclick={() => (isChoosing = true)}>{title}…</button>
{#if isChoosing}
  <Choose
    {title}
    does={word('cus.order.do')}
    hint={word('cus.order.more')}
    except={order.customer ?? undefined}
    onchosen={link}
    onno={() => (isChoosing = false)}
  />
{/if}

<style>
  button {
    margin-inline-start: calc(-1 * var(--s2));
  }
</style>
