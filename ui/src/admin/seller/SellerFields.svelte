<!-- The seller's details, as part of the branding form. Leaving all fields empty removes them. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { fromInvoiceSettings, isBlank, type SellerDraft } from './draft';
  import { word } from 'texts:admin-seller';

  let { seller = $bindable() }: { seller: SellerDraft } = $props();
  const OPTIONAL = { represented_by: 200, register: 200, vat_id: 64, phone: 64 } as const;
  const fields = Object.keys(OPTIONAL) as (keyof typeof OPTIONAL)[];
  let invoicing: Schemas['InvoiceSettings'] | undefined = $state.raw();
  let fieldset: HTMLElement | undefined = $state();

  onMount(async () => {
    if (location.hash === '#seller') fieldset?.scrollIntoView({ block: 'center' });
    // Without them there is only nothing to copy.
    invoicing = await given(client.GET('/api/v1/invoice-settings')).catch(() => undefined);
  });
  function copy(settings: Schemas['InvoiceSettings']): void {
    seller = fromInvoiceSettings(settings);
    fieldset?.querySelector('input')?.focus();
  }
</script>

<fieldset class="slip stack" id="seller" bind:this={fieldset}>
  <legend><h2>{word('seller')}</h2></legend>
  <p class="small dim">{word('seller.hint')}</p>
  {#if invoicing?.seller.address && isBlank(seller)}
    {@const settings = invoicing}
    <p><button class="button" type="button" onclick={() => copy(settings)}>{word('seller.copy')}</button></p>
  {/if}
  <label class="field">
    <span>{word('seller.name')}</span>
    <input bind:value={seller.name} required={!isBlank(seller)} maxlength="200" autocomplete="organization" />
  </label>
  <label class="field">
    <span>{word('seller.address')}</span>
    <textarea class="input" rows="3" bind:value={seller.address} required={!isBlank(seller)} maxlength="500"></textarea>
  </label>
  {#each fields as field (field)}
    <label class="field">
      <span>{word(`seller.${field}`)}</span>
      <input bind:value={seller[field]} maxlength={OPTIONAL[field]} autocomplete="off" />
    </label>
  {/each}
  <label class="field">
    <span>{word('seller.text')}</span>
    <textarea class="input" rows="4" bind:value={seller.text} maxlength="5000"></textarea>
    <span class="hint">{word('seller.text.hint')}</span>
  </label>
</fieldset>

<style>
  legend {
    inline-size: 100%;
  }
</style>
