<!-- What goes on every new invoice: the seller, the numbering, payment terms and the reason for 0% VAT. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { Work } from '../../parts/work.svelte';
  import { organizationName } from '../books/organization';
  import { shared } from '../books/words';
  import Head from '../frame/Head.svelte';
  import Refusal from '../Refusal.svelte';
  import CountryField from './CountryField.svelte';
  import { word } from 'texts:admin-invoices';

  const work = new Work();
  let settings: Schemas['InvoiceSettings'] | undefined = $state();
  let saved = $state(false);

  const load = () => work.do(async () => {
    settings = await given(client.GET('/api/v1/invoice-settings'));
    settings.seller.name ||= organizationName();
  });
  onMount(load);

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    const body = settings;
    saved = false;
    if (!body) return;
    void work.do(async () => {
      await given(client.PUT('/api/v1/invoice-settings', { body }));
      saved = true;
    });
  }
</script>

<Head title={word('invoices.settings')} back={{ href: '/admin/invoices', name: word('invoices') }} />
{#if work.problem}<Refusal problem={work.problem} retry={settings ? undefined : load} />{/if}
{#if settings}
  <form class="stack" onsubmit={submit} oninput={() => (saved = false)}>
    <div class="cols even">
      <section class="card" aria-labelledby="invoices-seller">
        <header><h2 id="invoices-seller">{word('invoices.seller')}</h2></header>
        <div class="in stack">
          <label class="field"><span>{word('invoices.seller.name')}</span><input required autocomplete="organization" bind:value={settings.seller.name} /></label>
          <label class="field"><span>{word('invoices.seller.address')}</span><textarea required maxlength="500" rows="4" bind:value={settings.seller.address}></textarea></label>
          <CountryField bind:value={settings.seller.country} />
          <label class="field"><span>{word('invoices.seller.tax')}</span><input maxlength="64" autocomplete="off" bind:value={settings.seller.tax_id} /></label>
          {#if settings.seller.country === 'TR'}<div class="note warn">{word('invoices.turkey')}</div>{/if}
        </div>
      </section>
      <section class="card" aria-labelledby="invoices-terms">
        <header><h2 id="invoices-terms">{word('invoices.terms')}</h2></header>
        <div class="in stack">
          <div class="fields">
            <label class="field"><span>{word('invoices.prefix')}</span><input maxlength="20" autocomplete="off" bind:value={settings.prefix} /><span class="hint">{word('invoices.prefix.hint')}</span></label>
            <label class="field"><span>{word('invoices.days')}</span><input type="number" required min="0" max="365" bind:value={settings.due_days} /></label>
          </div>
          <label class="field"><span>{word('invoices.footer')}</span><textarea maxlength="1000" rows="3" bind:value={settings.footer}></textarea><span class="hint">{word('invoices.footer.hint')}</span></label>
          <label class="field"><span>{word('invoices.exemption')}</span><input maxlength="300" autocomplete="off" bind:value={settings.exemption_reason} /><span class="hint">{word('invoices.exemption.hint')}</span></label>
          <p class="small dim">{word('invoices.rounding')}</p>
        </div>
      </section>
    </div>
    <p class="row"><button class="button main" disabled={work.busy}>{shared('books.save')}</button><span class="dim" role="status">{word(saved ? 'invoices.saved' : 'invoices.unchanged')}</span></p>
    {#if saved && !settings.seller.tax_id?.trim()}<div class="note warn" role="alert">{word('invoices.seller.missing')}</div>{/if}
  </form>
{:else if !work.problem}
  <div class="skeleton" aria-hidden="true"><div></div></div>
{/if}
