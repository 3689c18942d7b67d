<!-- A button that shows what deleting a customer's data would reach, and then deletes it. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { type Customer, customerName } from '$admin/shared/customers/customer';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import ErasureScopeNotice from './ErasureScopeNotice.svelte';
  import OpenBalanceWarning from './OpenBalanceWarning.svelte';
  import { t } from 'texts:admin-privacy';

  let {
    customer,
    label,
    onerased,
  }: { customer: Customer; label: string; onerased: (found: Schemas['Erasure']) => void } = $props();
  const work = new Work();
  let found: Schemas['Erasure'] | undefined = $state.raw();

  async function erase(preview: boolean, headers?: Record<string, string>): Promise<void> {
    const params = { path: { organization: organization() ?? '' } };
    const body = { customer: customer.id, preview };
    found = await given(client.POST('/api/v1/organizations/{organization}/erasures', { params, headers, body }));
    if (found.erased) onerased(found);
  }
</script>

<button class="button stop" type="button" disabled={work.busy} onclick={() => work.do(() => erase(true))}>
  {label}
</button>
{#if found}
  <ActionDialog
    title={t('privacy.sure', { email: customerName(customer) })}
    does={t('privacy.do')}
    grave
    run={(headers) => erase(false, headers)}
    onno={() => (found = undefined)}
  >
    <OpenBalanceWarning {found} />
    <p>{t('privacy.erase.hint')}</p>
    <ErasureScopeNotice {found} />
    {#if found.tickets_to_come}<p>{t('privacy.coming', { n: found.tickets_to_come })}</p>{/if}
    <p>{t('privacy.sure.more')}</p>
  </ActionDialog>
{:else if work.problem}<Refusal problem={work.problem} />{/if}
