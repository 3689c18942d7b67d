<!-- Downloads or erases everything that is stored about a customer. -->
<script lang="ts">
  import { client, given } from '../../api/client';
  import { downloadJson } from '../../parts/download';
  import { Work } from '../../parts/work.svelte';
  import EraseCustomer from '../privacy/EraseCustomer.svelte';
  import Refusal from '../Refusal.svelte';
  import { pathOf, type Profile } from './customer';
  import { word } from 'texts:admin-customers';

  let { customer, onerased }: { customer: Profile; onerased: () => void } = $props();
  const work = new Work();

  async function save(): Promise<void> {
    const data = await given(client.GET('/api/v1/customers/{customer}/data', pathOf(customer.id)));
    downloadJson(data, 'customer.json');
  }
</script>

<section class="slip">
  <h2>{word('cus.data')}</h2>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
  <div class="row">
    <button class="button" type="button" disabled={work.busy} onclick={() => work.do(save)}>
      {word('cus.data.download')}
    </button>
    <EraseCustomer {customer} label={word('cus.data.erase')} {onerased} />
  </div>
</section>
