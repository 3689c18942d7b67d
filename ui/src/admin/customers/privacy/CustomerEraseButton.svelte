<!-- A button that shows what deleting a customer's data would reach, and then deletes it. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { type Customer, customerName } from '$admin/shared/customers/customer';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import ErasureScopeNotice from './ErasureScopeNotice.svelte';
  import OpenBalanceWarning from './OpenBalanceWarning.svelte';
  import { t } from 'texts:admin-privacy';

  let { customer, label, onerased }: { customer: Customer; label: string; onerased: () => void } = $props();
  const work = new Work();
  let found: Schemas['Erasure'] | undefined = $state.raw();

  const erase = (preview: boolean) =>
    work.do(async () => {
      const request = {
        params: { path: { organization: organization() ?? '' } },
        body: { customer: customer.id, preview },
      };
      found = await given(client.POST('/api/v1/organizations/{organization}/erasures', request));
      if (found.erased) onerased();
    });
</script>

<button class="button stop" type="button" disabled={work.busy} onclick={() => erase(true)}>{label}</button>
{#if found}
  <Confirm
    title={t('privacy.sure', { email: customerName(customer) })}
    does={t('privacy.do')}
    grave
    busy={work.busy}
    onyes={() => erase(false)}
    onno={() => (found = undefined)}
  >
    <OpenBalanceWarning {found} />
    <p>{t('privacy.erase.hint')}</p>
    <ErasureScopeNotice {found} />
    {#if found.tickets_to_come}<p>{t('privacy.coming', { n: found.tickets_to_come })}</p>{/if}
    <p>{t('privacy.sure.more')}</p>
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </Confirm>
{:else if work.problem}<Refusal problem={work.problem} />{/if}
