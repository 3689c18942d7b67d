<!-- A button that shows what deleting a customer's data would reach, and then deletes it. -->
<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import { type Customer, customerName } from '../customers/customer';
  import Refusal from '../Refusal.svelte';
  import { organization } from '../session.svelte';
  import AlsoErased from './AlsoErased.svelte';
  import OpenMoney from './OpenMoney.svelte';
  import { tell } from 'texts:admin-privacy';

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
    title={tell('privacy.sure', { email: customerName(customer) })}
    does={tell('privacy.do')}
    grave
    busy={work.busy}
    onyes={() => erase(false)}
    onno={() => (found = undefined)}
  >
    <OpenMoney {found} />
    <p>{tell('privacy.erase.hint')}</p>
    <AlsoErased {found} />
    {#if found.tickets_to_come}<p>{tell('privacy.coming', { n: found.tickets_to_come })}</p>{/if}
    <p>{tell('privacy.sure.more')}</p>
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </Confirm>
{:else if work.problem}<Refusal problem={work.problem} />{/if}
