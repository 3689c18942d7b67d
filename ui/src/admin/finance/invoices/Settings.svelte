<!-- What goes on every new invoice: the numbering, payment terms and the reason for 0% VAT. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import { organizationName } from '$admin/shared/books/organization';
  import { shared } from '$admin/kit/money/words';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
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
  {#if !settings.seller.address || !settings.seller.tax_id}<p class="note warn"><a href="/admin/seller">{word('invoices.seller.missing')}</a></p>{/if}
  <form class="stack" onsubmit={submit} oninput={() => (saved = false)}>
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
    <p class="row"><button class="button main" disabled={work.busy}>{shared('books.save')}</button><span class="dim" role="status">{word(saved ? 'invoices.saved' : 'invoices.unchanged')}</span></p>
  </form>
{:else if !work.problem}
  <div class="skeleton" aria-hidden="true"><div></div></div>
{/if}

<style>
  form { max-inline-size: 48rem; }
</style>
