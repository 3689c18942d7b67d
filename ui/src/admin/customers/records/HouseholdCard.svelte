<!-- The people with whom a customer may share addresses. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import CustomerChooseDialog from '$admin/shared/customers/CustomerChooseDialog.svelte';
  import { customerName, customersAt, type Details, pathOf, type Profile } from '$admin/shared/customers/customer';
  import CustomerEditDialog from '$admin/shared/customers/CustomerEditDialog.svelte';
  import { t } from 'texts:admin-customers';

  let { customer, onchange }: { customer: Profile; onchange: () => Promise<void> } = $props();
  const members = $derived(customer.household_members ?? []);
  let asks: 'add' | 'join' | 'leave' | undefined = $state();
  const sharers = new Query(
    () => (asks === 'leave' ? customer.emails : undefined),
    async (emails) => (await Promise.all(emails.map(customersAt))).flat(),
  );
  const sharesEmail = $derived(!!sharers.current?.some(({ id }) => id !== customer.id));

  const close = () => (asks = undefined);
  const changed = () => onchange().then(close);
  async function moveTo(household: string | null): Promise<void> {
    const body = { household } as Details;
    await given(client.PATCH('/api/v1/customers/{customer}', { ...pathOf(customer.id), body }));
    await changed();
  }
</script>

{#snippet shared()}<p class="note warn" role="alert">{t('cus.household.leave.shared')}</p>{/snippet}

<section class="slip" data-household>
  <h2>{t('cus.household')}</h2>
  {#if members.length}
    <ul class="plain">
      {#each members as { id, name } (id)}
        <li><a href="/admin/customer/{id}">{name || t('cus.customer')}</a></li>
      {/each}
    </ul>
  {/if}
  <div class="row">
    <button class="button quiet" type="button" onclick={() => (asks = 'add')}>{t('cus.household.add')}…</button>
    <button class="button quiet" type="button" onclick={() => (asks = members.length ? 'leave' : 'join')}>
      {t(members.length ? 'cus.household.leave' : 'cus.household.join')}…
    </button>
  </div>
</section>
{#if asks === 'add'}
  <CustomerEditDialog livesWith={customer} onsaved={changed} onno={close} />
{:else if asks === 'join'}
  <CustomerChooseDialog
    title={t('cus.household.join.title', { name: customerName(customer) })}
    does={t('cus.household.join')}
    hint={t('cus.household.more')}
    except={customer.id}
    onchosen={({ id }) => moveTo(id)}
    onno={close}
  />
{:else if asks === 'leave'}
  <ActionDialog
    title={t('cus.household.leave.title', { name: customerName(customer) })}
    does={t('cus.household.leave')}
    ready={!sharesEmail}
    run={() => moveTo(null)}
    onno={close}
  >
    <p>{t('cus.household.leave.more')}</p>
    {#if sharesEmail}{@render shared()}{/if}
    {#snippet refusal(problem)}
      {#if problem.reason !== 'email-of-other-customer'}<Refusal {problem} />
      {:else if !sharesEmail}{@render shared()}{/if}
    {/snippet}
  </ActionDialog>
{/if}

<style>
  .row {
    gap: 0;
    margin-inline: calc(-1 * var(--s2));
  }
  a {
    display: inline-block;
    padding-block: var(--s1);
    overflow-wrap: anywhere;
  }
</style>
