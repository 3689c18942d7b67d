<!-- Downloads or erases a customer's record and orders. -->
<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import { every } from '../../api/every';
  import { downloadJson } from '../../parts/download';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import AlsoErased from '../privacy/AlsoErased.svelte';
  import OpenMoney from '../privacy/OpenMoney.svelte';
  import { tell } from 'texts:admin-privacy';
  import Refusal from '../Refusal.svelte';
  import { organization } from '../session.svelte';
  import { customerName, type Profile, readCustomer } from './customer';
  import { word } from 'texts:admin-customers';

  let { customer, onerased }: { customer: Profile; onerased: () => void } = $props();
  const work = new Work();
  let found: Schemas['Erasure'] | undefined = $state.raw();

  const save = () =>
    work.do(async () => {
      const { id } = customer;
      const orders = await every((page) =>
        given(client.GET('/api/v1/orders', { params: { query: { customer: id, ...page } } })),
      );
      downloadJson({ customer: await readCustomer(id), orders }, 'customer.json');
    });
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

<section class="slip">
  <h2>{word('cus.data')}</h2>
  {#if work.problem && !found}<Refusal problem={work.problem} />{/if}
  <div class="row">
    <button class="button" type="button" disabled={work.busy} onclick={save}>{word('cus.data.download')}</button>
    <button class="button stop" type="button" disabled={work.busy} onclick={() => erase(true)}>
      {word('cus.data.erase')}
    </button>
  </div>
</section>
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
{/if}
