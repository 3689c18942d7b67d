<!-- On an order: the link to its customer, and giving it to another. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import CustomerChooseDialog from '$admin/shared/customers/CustomerChooseDialog.svelte';
  import ChosenCustomerCard from '$admin/shared/customers/ChosenCustomerCard.svelte';
  import type { Customer } from '$admin/shared/customers/customer';
  import FollowUpCheckbox from '$admin/shared/customers/FollowUpCheckbox.svelte';
  import { t } from 'texts:admin-customers';

  let { order, onchange }: { order: Schemas['Order']; onchange: () => Promise<void> } = $props();
  let isChoosing = $state(false);
  let changesBuyer = $state(false);
  const named = $derived(order.buyer.name || order.buyer.email);
  const title = $derived(t(order.customer ? 'cus.order.move' : 'cus.order.link'));

  async function link({ id, name, emails: [email], phone }: Customer): Promise<void> {
    const params = { path: { customer: id, order: order.id } };
    const move = () => given(client.PUT('/api/v1/customers/{customer}/orders/{order}', { params }));
    await move();
    if (changesBuyer) {
      const body = { buyer: { name: name || undefined, email, phone } };
      const changed = await given(client.PATCH('/api/v1/orders/{order}', { params, body }));
      // The server chooses the customer anew when an order's address changes.
      if (changed.customer !== id) await move();
    }
    await onchange();
    isChoosing = changesBuyer = false;
  }
</script>

{#if order.customer}<ChosenCustomerCard id={order.customer} />{/if}
<button class="button quiet" type="button" onclick={() => (isChoosing = true)}>{title}…</button>
{#if isChoosing}
  <CustomerChooseDialog
    {title}
    does={t('cus.order.do')}
    hint={t('cus.order.more')}
    except={order.customer ?? undefined}
    onchosen={link}
    onno={() => (isChoosing = changesBuyer = false)}
  >
    {#if named}
      <FollowUpCheckbox
        label={t('cus.order.buyer')}
        more={t('cus.order.buyer.more', { name: named })}
        bind:checked={changesBuyer}
      />
    {/if}
  </CustomerChooseDialog>
{/if}

<style>
  button {
    margin-inline-start: calc(-1 * var(--s2));
  }
</style>
