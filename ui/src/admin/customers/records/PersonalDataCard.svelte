<!-- Downloads or erases everything that is stored about a customer. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { downloadJson } from '$lib/components/download';
  import { Work } from '$lib/components/work.svelte';
  import CustomerEraseButton from '$admin/customers/privacy/CustomerEraseButton.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { pathOf, type Profile } from '$admin/shared/customers/customer';
  import { t } from 'texts:admin-customers';

  let { customer, onerased }: { customer: Profile; onerased: (found: Schemas['Erasure']) => void } = $props();
  const work = new Work();

  async function save(): Promise<void> {
    const data = await given(client.GET('/api/v1/customers/{customer}/data', pathOf(customer.id)));
    downloadJson(data, 'customer.json');
  }
</script>

<section class="slip">
  <h2>{t('cus.data')}</h2>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
  <div class="row">
    <button class="button" type="button" disabled={work.busy} onclick={() => work.do(save)}>
      {t('cus.data.download')}
    </button>
    <CustomerEraseButton {customer} label={t('cus.data.erase')} {onerased} />
  </div>
</section>
