<!-- Gives a customer a membership without payment. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { calendarDay } from '$admin/kit/money/format';
  import { type Customer, customerName } from '$admin/shared/customers/customer';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Field from '$admin/kit/Field.svelte';
  import { benefitsOf } from './benefit-text';
  import type { Scheme } from '$admin/shared/subscriptions/read-memberships';
  import { t } from 'texts:admin-memberships';

  type Props = { customer: Customer; schemes: Scheme[]; ondone: () => unknown; onno: () => void };
  let { customer, schemes, ondone, onno }: Props = $props();
  let id = $state(untrack(() => schemes[0]?.id ?? ''));
  let day = $state('');
  const scheme = $derived(schemes.find((one) => one.id === id));
  const until = $derived(customer.memberships?.find((badge) => badge.scheme === id)?.valid_until);
  const body = $derived({ scheme: id, customer: customer.id, valid_until: day || undefined });

  async function grant(headers: Record<string, string>): Promise<void> {
    await given(client.POST('/api/v1/memberships', { headers, body }));
    await ondone();
  }
</script>

<ActionDialog
  title={t('mem.grant.title', { name: customerName(customer) })}
  does={t('mem.grant.do')}
  request={body}
  run={grant}
  {onno}
>
  <label class="field">
    <span>{t('mem.scheme')}</span>
    <select bind:value={id}>
      {#each schemes as one (one.id)}<option value={one.id}>{one.name}</option>{/each}
    </select>
    {#if scheme}<span class="hint">{benefitsOf(scheme)}</span>{/if}
  </label>
  <Field
    label={t('mem.last_day')}
    optional
    hint={t('mem.grant.months', { n: scheme?.months ?? 12 })}
    type="date"
    min={until}
    max="9999-12-31"
    bind:value={day}
  />
  <p>
    {until ? t('mem.grant.after', { day: calendarDay(until) }) : t('mem.grant.now')}
    {#if customer.emails.length}{t('mem.grant.card')}{/if}
  </p>
</ActionDialog>
