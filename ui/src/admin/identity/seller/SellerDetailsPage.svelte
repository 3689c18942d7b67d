<!-- Who sells: one form for the legal notice and for invoices. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import { isExample } from '$admin/shared/example/example.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import CountryField from '$admin/shared/books/CountryField.svelte';
  import Field from '$admin/kit/Field.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization, renameHouse } from '$admin/shared/session/session.svelte';
  import { type Draft, isBlank, isUnnamed, sharedOf, toDraft, toParty, toSeller } from './seller-form';
  import { t } from 'texts:admin+admin-invoices+admin-seller';

  let { id: _ }: { id: string } = $props();
  const OPTIONAL = [
    ['represented_by', 200],
    ['register', 200],
    ['phone', 64],
  ] as const;
  const params = { path: { organization: organization() ?? '' } };
  const work = new Work();
  let draft: Draft | undefined = $state();
  let version = '';
  let isSaved = $state(false);
  /** Only asked for while the house has no name of its own. */
  let shopName: string | undefined = $state();

  const readInvoicing = () => given(client.GET('/api/v1/invoice-settings'));
  /** Most houses are registered where they play. */
  async function venueAddress(): Promise<string> {
    const { items } = await given(client.GET('/api/v1/venues', { params: { query: params.path } }));
    const venue = items.find(({ id }) => !isExample(id));
    return venue?.address
      ? `${venue.address}\n${venue.postcode ?? ''} ${venue.city ?? ''}`.replace('\n ', '\n').trim()
      : '';
  }
  const stored = Query.of(async () => {
    const asked = client.GET('/api/v1/organizations/{organization}', { params });
    const [profile, invoicing] = await Promise.all([given(asked), readInvoicing()]);
    version = (await asked).response.headers.get('etag') ?? '';
    const found = toDraft(profile.seller, invoicing.seller);
    if (isBlank(found.seller)) found.seller.address = await venueAddress().catch(() => '');
    [draft, shopName] = [found, isUnnamed(profile.name) ? '' : undefined];
    return found;
  });

  function save(event: SubmitEvent, edited: Draft): void {
    event.preventDefault();
    isSaved = false;
    void work.do(async () => {
      const name = shopName === undefined ? '' : shopName.trim() || edited.seller.name.trim();
      const [headers, body] = [{ 'if-match': version }, { seller: toSeller(edited), ...(name ? { name } : {}) }];
      const asked = client.PATCH('/api/v1/organizations/{organization}', { params, headers, body });
      await given(asked);
      version = (await asked).response.headers.get('etag') ?? '';
      if (name) renameHouse(name);
      // Read again, because the request replaces the numbering too, which a colleague may have changed.
      const invoicing = await readInvoicing();
      const seller = toParty(edited, invoicing.seller);
      if (seller.name) await given(client.PUT('/api/v1/invoice-settings', { body: { ...invoicing, seller } }));
      isSaved = true;
    });
  }
</script>

<Head title={t('seller')}>
  <span role="status">{isSaved ? t('looks.saved') : ''}</span>
  {#if draft}<button class="button main" form="seller" disabled={work.busy}>{t('looks.save')}</button>{/if}
</Head>
<p class="lead">{t('seller.hint')}</p>
{#if work.problem}<Refusal problem={work.problem} />{/if}
<Loaded of={stored} />
{#if draft}
  {const edited = $derived(draft)}
  {const required = $derived(!isBlank(draft.seller))}
  <form id="seller" class="cols even" oninput={() => (isSaved = false)} onsubmit={(event) => save(event, edited)}>
    <div class="slip stack">
      <Field label={t('seller.name')} bind:value={draft.seller.name} {required} maxlength={200} />
      {#if shopName !== undefined}
        <Field
          label={t('seller.shop')}
          hint={t('seller.shop.hint')}
          bind:value={shopName}
          placeholder={draft.seller.name}
          optional
          maxlength={200}
        />
      {/if}
      <label class="field">
        <span>{t('seller.address')}</span>
        <textarea class="input" rows="3" bind:value={draft.seller.address} {required} maxlength="500"></textarea>
      </label>
      <CountryField bind:value={draft.country} />
      {#if draft.country === 'TR'}<p class="note warn">{t('invoices.turkey')}</p>{/if}
      <Field
        label={t('seller.vat_id')}
        hint={draft.apart ? '' : t('seller.vat_id.hint')}
        bind:value={draft.seller.vat_id}
        maxlength={64}
      />
      <label class="check">
        <input
          type="checkbox"
          checked={!!draft.apart}
          onchange={(event) => (edited.apart = event.currentTarget.checked ? sharedOf(edited.seller) : undefined)}
        />
        {t('seller.apart')}
      </label>
      {#if draft.apart}
        <Field label={t('seller.apart.name')} bind:value={draft.apart.name} required maxlength={200} />
        <label class="field">
          <span>{t('seller.apart.address')}</span>
          <textarea class="input" rows="3" bind:value={draft.apart.address} required maxlength="500"></textarea>
        </label>
        <label class="field">
          <span>{t('seller.apart.tax')}</span>
          <input bind:value={draft.apart.tax_id} maxlength="64" autocomplete="off" />
        </label>
      {/if}
    </div>
    <div class="slip stack">
      {#each OPTIONAL as [field, maxlength] (field)}
        <Field label={t(`seller.${field}`)} bind:value={draft.seller[field]} optional {maxlength} />
      {/each}
      <label class="field">
        <span>{t('seller.text')}</span>
        <textarea class="input" rows="4" bind:value={draft.seller.text} maxlength="5000"></textarea>
        <span class="hint">{t('seller.text.hint')}</span>
      </label>
    </div>
  </form>
{/if}
