<!-- Creates or changes one extra. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import Amount from '$admin/kit/money/Amount.svelte';
  import { shared } from '$admin/kit/money/words';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Field from '$admin/kit/Field.svelte';
  import { EXTRA_VARIANTS_MAX } from '$admin/kit/limits';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { currencies, houseCurrency } from '$admin/shared/books/currencies';
  import { Catalogue } from '$admin/catalogue/promo-codes/catalogue.svelte';
  import EventChecklist from './EventChecklist.svelte';
  import { type Draft, draftOf, emptyDraft, type Fault, readDraft } from './extra';
  import { isUnratedExtra } from './missing-vat-rate';
  import { t } from 'texts:admin-extras';

  let { id }: { id: string } = $props();
  const isNew = $derived(id === 'new');
  /** The event from whose page staff came, and to which they go back. */
  const event = new URLSearchParams(here.query).get('event');
  const params = $derived({ path: { extra: id } });
  const [work, once, catalogue] = [new Work(), new Once(), new Catalogue()];
  let draft: Draft | undefined = $state();
  let savedName = $state('');
  let showsFaults = $state(false);
  let form: HTMLFormElement | undefined = $state();
  let version = '';
  const faults = $derived(draft && showsFaults ? readDraft(draft).faults : []);
  const wrong = (fault: Fault, key: Parameters<typeof t>[0]) => (faults.includes(fault) ? t(key) : '');

  async function read(): Promise<Draft> {
    if (isNew) return emptyDraft(await houseCurrency(), event ? [event] : []);
    const asked = client.GET('/api/v1/extras/{extra}', { params });
    const extra = await given(asked);
    [savedName, version] = [extra.name, (await asked).response.headers.get('etag') ?? ''];
    showsFaults = isUnratedExtra(extra);
    return draftOf(extra);
  }
  const saved = Query.of(() => Promise.all([read(), catalogue.load()]), { onvalue: ([found]) => (draft = found) });
  function reload(): void {
    work.problem = undefined;
    void saved.reload();
  }

  async function addVariant(): Promise<void> {
    draft?.variants.push({ name: '', price: '' });
    await tick();
    form?.querySelector<HTMLElement>('.variant:last-of-type input')?.focus();
  }
  async function save(submit: SubmitEvent): Promise<void> {
    submit.preventDefault();
    if (!draft || work.busy) return;
    showsFaults = true;
    await tick();
    if (faults.length) return form?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
    const { body } = readDraft(draft);
    await work.do(async () => {
      if (isNew) await once.send((headers) => given(client.POST('/api/v1/extras', { headers, body })));
      else await given(client.PATCH('/api/v1/extras/{extra}', { params, headers: { 'if-match': version }, body }));
      go(event ? `/admin/event/${event}#event-more` : '/admin/extras');
    });
  }
</script>

<Head title={isNew ? t('setup.extra.new') : savedName || '…'} back={{ href: '/admin/extras', name: t('setup.extras') }}>
  <button class="button main" form="extra" disabled={work.busy || saved.isLoading || !draft}>
    {shared('books.save')}
  </button>
</Head>
{#if work.problem?.code === 'precondition-failed'}
  <div class="note warn row" role="alert">
    <p>{t('setup.changed')}</p>
    <button class="button push" type="button" onclick={reload}>{t('setup.changed.load')}</button>
  </div>
{:else if work.problem}<Refusal problem={work.problem} />{/if}
<Loaded of={saved} />
{#if draft}
  {const { currency, variants } = $derived(draft)}
  <form class="cols" id="extra" novalidate bind:this={form} onsubmit={save}>
    <div class="stack">
      <div class="slip stack">
        <Field
          label={t('setup.name')}
          maxlength={200}
          wrong={wrong('name', 'setup.name.needed')}
          bind:value={draft.name}
        />
        <Field
          label={t('setup.description')}
          maxlength={500}
          hint={t('setup.extra.description.hint')}
          bind:value={draft.description}
        />
        <div class="fields">
          <Amount
            label={t('setup.extra.price')}
            {currency}
            hint={t(isNew ? 'setup.extra.price.hint' : 'setup.extra.price.later')}
            wrong={wrong('price', 'setup.extra.price.needed')}
            bind:text={draft.price}
          />
          <Field
            label={t('setup.extra.vat')}
            inputmode="decimal"
            hint={t('setup.extra.vat.hint')}
            wrong={wrong('vat', 'setup.extra.vat.wrong')}
            bind:value={draft.vat}
          />
          <label class="field">
            <span>{t('setup.extra.currency')}</span>
            <select bind:value={draft.currency}>
              {#each currencies(currency) as { code, name } (code)}<option value={code}>{code} · {name}</option>{/each}
            </select>
            <span class="hint">{t('setup.extra.currency.hint')}</span>
          </label>
        </div>
      </div>
      <section class="slip stack">
        <h2>{t('setup.extra.variants')}</h2>
        <p class="dim">{t('setup.extra.variants.hint')}</p>
        {#each variants as variant, nth (variant)}
          <div class="variant">
            <Field
              label={t('setup.extra.variant', { n: nth + 1 })}
              maxlength={64}
              wrong={wrong(`variant.${nth}.name`, 'setup.extra.variant.wrong')}
              bind:value={variant.name}
            />
            <Amount label={t('setup.extra.variant.price')} {currency} bind:text={variant.price} />
            <button
              class="button quiet"
              type="button"
              aria-label="{t('remove')}: {variant.name || t('setup.extra.variant', { n: nth + 1 })}"
              onclick={() => variants.splice(nth, 1)}
            >
              ×
            </button>
          </div>
        {/each}
        {#if variants.length < EXTRA_VARIANTS_MAX}
          <button class="button" type="button" onclick={addVariant}>{t('setup.extra.variant.add')}</button>
        {/if}
      </section>
      <section class="slip stack">
        <h2>{t('setup.extra.sale')}</h2>
        <div>
          <label class="check"><input type="checkbox" bind:checked={draft.isForEvent} />{t('setup.extra.whole')}</label>
          <p class="small dim">{t('setup.extra.whole.hint')}</p>
        </div>
        <div class="fields">
          <Field
            label={t(draft.isForEvent ? 'setup.extra.stock.event' : 'setup.extra.stock')}
            inputmode="numeric"
            hint={t('setup.extra.stock.hint')}
            wrong={wrong('stock', 'setup.whole')}
            bind:value={draft.stock}
          />
          <Field
            label={t('setup.extra.closes')}
            inputmode="numeric"
            hint={t('setup.extra.closes.hint')}
            wrong={wrong('closes', 'setup.whole')}
            bind:value={draft.closes}
          />
        </div>
        <div>
          <label class="check">
            <input type="checkbox" bind:checked={draft.isOnePerTicket} />{t('setup.extra.one')}
          </label>
          <label class="check">
            <input type="checkbox" bind:checked={draft.isOffered} />{t('setup.extra.offered')}
          </label>
          <p class="small dim">{t('setup.extra.offered.hint')}</p>
        </div>
      </section>
    </div>
    <EventChecklist
      title={t('setup.extra.events')}
      status={draft.events.length
        ? t('setup.extra.events.hint', { n: draft.events.length })
        : t('setup.extra.events.needed')}
      events={catalogue.events}
      bind:chosen={draft.events}
    />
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
  .variant {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(8rem, 2fr) auto;
    gap: var(--s3);
    align-items: start;
  }
  .variant .button {
    margin-block-start: 1.4rem;
  }
</style>
