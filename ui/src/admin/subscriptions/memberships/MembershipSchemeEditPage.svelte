<!-- Creates or changes one scheme. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import Amount from '$admin/kit/money/Amount.svelte';
  import { shared } from '$admin/kit/money/words';
  import EventChecklist from '$admin/catalogue/extras/EventChecklist.svelte';
  import { isUnratedScheme } from '$admin/catalogue/extras/missing-vat-rate';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Field from '$admin/kit/Field.svelte';
  import { MEMBERSHIP_MONTHS_MAX, PLACES_PER_ORDER_MAX, VISITS_MAX } from '$admin/kit/limits';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { currencies, houseCurrency } from '$admin/shared/books/currencies';
  import { rereadHouse } from '$admin/shared/session/session.svelte';
  import { Catalogue } from '$admin/catalogue/promo-codes/catalogue.svelte';
  import { benefitsOf } from './benefit-text';
  import HiddenTicketTypePicker from './HiddenTicketTypePicker.svelte';
  import { DISCOUNTS, type Draft, draftOf, emptyDraft, type Fault, hasAllowance, readDraft } from './scheme';
  import { t } from 'texts:admin-extras+admin-memberships';

  let { id }: { id: string } = $props();
  const isNew = $derived(id === 'new');
  const params = $derived({ path: { scheme: id } });
  const [work, once, catalogue] = [new Work(), new Once(), new Catalogue()];
  let draft: Draft | undefined = $state();
  let savedName = $state('');
  let showsFaults = $state(false);
  let form: HTMLFormElement | undefined = $state();
  let version = '';
  const faults = $derived(draft && showsFaults ? readDraft(draft).faults : []);
  const wrong = (fault: Fault, text: string) => (faults.includes(fault) ? text : '');

  async function read(): Promise<Draft> {
    const currency = await houseCurrency();
    if (isNew) return emptyDraft(currency);
    const asked = client.GET('/api/v1/membership-schemes/{scheme}', { params });
    const scheme = await given(asked);
    [savedName, version] = [scheme.name, (await asked).response.headers.get('etag') ?? ''];
    showsFaults = isUnratedScheme(scheme);
    return draftOf(scheme, currency);
  }
  const saved = Query.of(() => Promise.all([read(), catalogue.load()]), { onvalue: ([found]) => (draft = found) });
  function reload(): void {
    work.problem = undefined;
    void saved.reload();
  }

  /** A card's visits are usually paid for in full with the card. */
  function setCard(isCard: boolean): void {
    if (!draft) return;
    draft.isCard = isCard;
    if (isCard && !hasAllowance(draft)) Object.assign(draft, { discount: 'percent', value: '100', waivesFees: true });
  }

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!draft || work.busy) return;
    showsFaults = true;
    await tick();
    if (faults.length) return form?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
    const { body } = readDraft(draft);
    await work.do(async () => {
      if (isNew) await once.send((headers) => given(client.POST('/api/v1/membership-schemes', { headers, body })));
      else
        await given(
          client.PATCH('/api/v1/membership-schemes/{scheme}', { params, headers: { 'if-match': version }, body }),
        );
      if (isNew) await rereadHouse();
      go('/admin/memberships');
    });
  }
</script>

<Head title={isNew ? t('mem.new') : savedName || '…'} back={{ href: '/admin/memberships', name: t('mem.memberships') }}>
  <button class="button main" form="scheme" disabled={work.busy || saved.isLoading || !draft}>
    {shared('books.save')}
  </button>
</Head>
{#if work.problem?.code === 'precondition-failed'}
  <div class="note warn row" role="alert">
    <p>{t('mem.changed')}</p>
    <button class="button push" type="button" onclick={reload}>{t('setup.changed.load')}</button>
  </div>
{:else if work.problem}<Refusal problem={work.problem} />{/if}
<Loaded of={saved} />
{#if draft}
  {const { currency, discount, excluded } = $derived(draft)}
  <form class="cols" id="scheme" novalidate bind:this={form} onsubmit={save}>
    <div class="stack">
      <div class="slip stack">
        <div class="fields">
          <Field
            label={t('setup.name')}
            maxlength={200}
            wrong={wrong('name', t('setup.name.needed'))}
            bind:value={draft.name}
          />
          <Field
            label={t('mem.months')}
            inputmode="numeric"
            hint={t('mem.months.hint')}
            wrong={wrong('months', t('mem.whole', { max: MEMBERSHIP_MONTHS_MAX }))}
            bind:value={draft.months}
          />
        </div>
        <Field
          label={t('setup.description')}
          maxlength={500}
          hint={t('mem.description.hint')}
          bind:value={draft.description}
        />
      </div>
      <section class="slip stack">
        <h2>{t('mem.joining')}</h2>
        <div>
          <label class="check">
            <input type="radio" name="sold" value={true} bind:group={draft.isSold} />{t('mem.sold')}
          </label>
          <label class="check">
            <input type="radio" name="sold" value={false} bind:group={draft.isSold} />{t('mem.granted')}
          </label>
        </div>
        <div class="fields">
          {#if draft.isSold}
            <Amount
              label={t('setup.extra.price')}
              {currency}
              hint={t(isNew ? 'setup.extra.price.hint' : 'setup.extra.price.later')}
              wrong={wrong('price', t('setup.extra.price.needed'))}
              bind:text={draft.price}
            />
            <Field
              label={t('setup.extra.vat')}
              inputmode="decimal"
              hint={t('mem.vat.hint')}
              wrong={wrong('vat', t('setup.extra.vat.wrong'))}
              bind:value={draft.vat}
            />
          {/if}
          {#if draft.isSold || discount === 'amount' || discount === 'fixed'}
            <label class="field">
              <span>{t('setup.extra.currency')}</span>
              <select bind:value={draft.currency}>
                {#each currencies(currency) as { code, name } (code)}<option value={code}>
                    {code} · {name}
                  </option>{/each}
              </select>
              <span class="hint">{t('setup.extra.currency.hint')}</span>
            </label>
          {/if}
        </div>
        {#if draft.isSold}
          <div>
            <label class="check"><input type="checkbox" bind:checked={draft.isOffered} />{t('mem.offered')}</label>
            <p class="small dim">{t('mem.offered.hint')}</p>
          </div>
        {/if}
      </section>
      <section class="slip stack">
        <h2>{t('mem.benefits')}</h2>
        <label class="check">
          <input type="checkbox" bind:checked={() => !!draft?.isCard, setCard} />{t('mem.visits.card')}
        </label>
        {#if draft.isCard}
          <Field
            label={t('mem.visits')}
            inputmode="numeric"
            hint={t('mem.visits.hint')}
            wrong={wrong('visits', t('mem.whole', { max: VISITS_MAX })) || wrong('benefit', t('mem.visits.benefit'))}
            bind:value={draft.visits}
          />
        {/if}
        <div class="fields">
          <label class="field">
            <span>{t('mem.discount')}</span>
            <select bind:value={draft.discount}>
              {#each DISCOUNTS as kind (kind)}<option value={kind}>{t(`mem.discount.${kind}`)}</option>{/each}
            </select>
          </label>
          {#if discount === 'percent'}
            <Field
              label={t('mem.value.percent')}
              inputmode="decimal"
              wrong={wrong('value', t('mem.value.percent.wrong'))}
              bind:value={draft.value}
            />
          {:else if discount !== 'none'}
            <Amount
              label={t(`mem.value.${discount}`)}
              {currency}
              wrong={wrong('value', t('mem.value.wrong'))}
              bind:text={draft.value}
            />
          {/if}
        </div>
        <HiddenTicketTypePicker bind:chosen={draft.types} />
        {#if hasAllowance(draft)}
          <Field
            label={t('mem.tickets')}
            inputmode="numeric"
            hint={t('mem.tickets.hint')}
            wrong={wrong('tickets', t('mem.whole', { max: PLACES_PER_ORDER_MAX }))}
            bind:value={draft.tickets}
          />
        {/if}
        <div>
          <label class="check"><input type="checkbox" bind:checked={draft.waivesFees} />{t('mem.no_fees')}</label>
          <label class="check">
            <input type="checkbox" bind:checked={draft.hasCompanion} />{t('mem.companion')}
          </label>
          <p class="small dim">{t('mem.companion.hint')}</p>
        </div>
      </section>
    </div>
    <div class="stack">
      <section class="slip stack">
        <h2>{t('mem.summary')}</h2>
        <p data-benefits>{benefitsOf(readDraft(draft).body)}</p>
        <p class="small dim">{t(isNew ? 'mem.summary.new' : 'mem.summary.later')}</p>
      </section>
      {#if discount !== 'none'}
        <EventChecklist
          title={t('mem.excluded')}
          status={excluded.length ? t('mem.gets.except', { n: excluded.length }) : t('mem.excluded.none')}
          events={catalogue.events}
          bind:chosen={draft.excluded}
        />
      {/if}
    </div>
  </form>
{/if}

<style>
  .slip,
  .slip > h2:first-child,
  p {
    margin-block: 0;
  }
  .check {
    display: flex;
  }
</style>
