<!-- Issues the invoice for an order, or replaces the one that it has. A preview follows what is typed. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { LANGUAGES, language, say } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { dateOnly } from '$admin/kit/time/days';
  import { type Customer, customerName, type Details, pathOf, readCustomer } from '$admin/shared/customers/customer';
  import CountryField from '$admin/shared/books/CountryField.svelte';
  import Preview from '$admin/shared/books/InvoicePreview.svelte';
  import { word as invoices } from 'texts:admin-invoices';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { word } from 'texts:admin-orders';

  type Props = { order: Schemas['Order']; replaces?: Schemas['Invoice'] | undefined; ondone: (invoice: Schemas['Invoice']) => void; onno: () => void };
  let { order, replaces, ondone, onno }: Props = $props();
  const TYPING_PAUSE_MS = 250;
  const [work, once] = [new Work(), new Once()];
  let buyer = $state(untrack(() => ({ name: order.buyer.name ?? '', address: '', tax_id: '', country: '', ...replaces?.buyer })));
  let written = $state(untrack(() => Object.keys(LANGUAGES).find((code) => (replaces?.language ?? order.buyer.language)?.startsWith(code)) ?? language()));
  let purchaseOrder = $state(untrack(() => replaces?.purchase_order ?? ''));
  let exemption = $state(untrack(() => replaces?.exemption_reason ?? ''));
  const body = $derived({ buyer: { ...buyer }, language: written, purchase_order: purchaseOrder, exemption_reason: exemption });
  const draft = new Query(() => body, read, { waitMs: TYPING_PAUSE_MS });
  const preview = $derived(draft.problem ? undefined : draft.value);
  const problem = $derived(work.problem ?? draft.problem);
  // An invoice that an exchange has cancelled only supplies the details for the new one.
  const corrected = $derived(order.invoice_missing?.length ? undefined : replaces);
  const [dueBefore, dueAfter] = $derived([corrected?.due_at, preview?.invoice.due_at].map((at) => at && dateOnly(at)));
  const lacks = (detail: string) => !!preview?.missing.includes(detail);
  const needsSeller = $derived(problem?.reason === 'seller-missing');

  const customer = new Query(() => order.customer ?? undefined, readCustomer, { onvalue: prefill });
  /** The customer whose record has no postal address, once one is typed here. */
  const unaddressed = $derived(buyer.address?.trim() && !customer.value?.postal_address ? customer.value : undefined);
  let savesAddress = $state(untrack(() => !replaces));

  function prefill(record: Customer): void {
    buyer.address ||= record.postal_address;
    if (!replaces && record.name && [record.name, ''].includes(buyer.name)) buyer.name = customerName(record);
  }

  function read(typed: typeof body): Promise<Schemas['InvoicePreview']> {
    work.problem = undefined;
    // The name is required, but what else is missing should show before it is typed.
    const named = { ...typed, buyer: { ...typed.buyer, name: typed.buyer.name.trim() || '…' } };
    return given(client.POST('/api/v1/orders/{order}/invoices/preview', { params: { path: { order: order.id } }, body: named }));
  }

  const issue = () => work.do(async () => {
    // The address is saved first, because that can be repeated and issuing cannot.
    if (unaddressed && savesAddress) {
      const address = { postal_address: buyer.address } as Details;
      await given(client.PATCH('/api/v1/customers/{customer}', { ...pathOf(unaddressed.id), body: address }));
    }
    ondone(await once.send((headers) => given(client.POST('/api/v1/orders/{order}/invoices', { params: { path: { order: order.id } }, headers, body }))));
  });
</script>

<!-- The settings may have been completed in another tab. -->
<svelte:window onfocus={draft.reload} />

<Confirm title={word(corrected ? 'billing.correct' : 'billing.issue')} does={word(corrected ? 'billing.correct.do' : 'billing.issue')} busy={work.busy} ready={(draft.isCurrent && !preview?.unprintable.length) || !!draft.problem} onyes={issue} {onno}>
  <p>{corrected ? word('billing.correct.more', { number: corrected.number }) : word('billing.issue.more')} {order.buyer.email ? word('billing.mailed', { email: order.buyer.email }) : ''}</p>
  <label class="field"><span>{word('billing.name')}</span><input required maxlength="200" autocomplete="off" bind:value={buyer.name} /></label>
  <label class="field"><span>{word('billing.address')}</span><textarea rows="3" required={lacks('buyer.address')} maxlength="500" bind:value={buyer.address}></textarea></label>
  {#if unaddressed}<label class="check"><input type="checkbox" bind:checked={savesAddress} />{word('billing.address.save', { name: customerName(unaddressed) })}</label>{/if}
  <div class="fields">
    <CountryField required={lacks('buyer.country')} bind:value={buyer.country} />
    <label class="field"><span>{word('billing.tax')} <span class="dim">{say('optional')}</span></span><input maxlength="64" autocomplete="off" bind:value={buyer.tax_id} /></label>
    <label class="field"><span>{invoices('invoices.purchase_order')} <span class="dim">{say('optional')}</span></span><input maxlength="64" autocomplete="off" bind:value={purchaseOrder} /></label>
    <label class="field"><span>{say('language')}</span><select bind:value={written}>{#each Object.entries(LANGUAGES) as [code, name] (code)}<option value={code} lang={code}>{name}</option>{/each}</select></label>
  </div>
  {#if preview?.invoice.exemption_reason || lacks('exemption_reason')}
    <label class="field"><span>{invoices('invoices.exemption')}</span><input required={lacks('exemption_reason')} maxlength="300" autocomplete="off" placeholder={preview?.invoice.exemption_reason ?? ''} bind:value={exemption} /></label>
  {/if}
  {#if dueBefore && dueAfter && dueBefore !== dueAfter}<p class="note">{word('billing.correct.due', { before: dueBefore, after: dueAfter })}</p>{/if}
  {#if preview}<Preview {preview} />{/if}
  {#if needsSeller}<div class="note warn" role="alert"><p>{word('billing.seller')} {#if may('manage')}<a href="/admin/seller" target="_blank">{word('billing.seller.link')}</a>{/if}</p></div>
  {:else if problem}<Refusal {problem} />{/if}
</Confirm>

<style>
  /* Inputs stay level when one label takes two lines. */
  .fields { align-items: end; }
</style>
