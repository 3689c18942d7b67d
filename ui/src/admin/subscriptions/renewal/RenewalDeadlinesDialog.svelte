<!-- Opens a renewal, which invites the subscribers, or changes its deadlines, or confirms them after a restore. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { cluster } from '$lib/api/clock';
  import { includedDates } from '$domain/subscriptions/offer';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { logGapOf, readSearch } from '$admin/shared/lost-sales/sales';
  import { changeSubscription, type Subscription } from '$admin/shared/subscriptions/subscription';
  import { momentOf, wallOf } from '$admin/kit/time/wall';
  import { bodyOf, type Fault, faultOf, formOf, OFFER_DAYS } from './deadlines';
  import { countOf } from './renewal-figures';
  import { deadline, type Renewal, setDeadlines } from './renewal';
  import { t } from 'texts:admin-renewal';

  type Props = {
    subscription: Subscription;
    renewal: Renewal;
    zone: string;
    /** `singlesFrom` is set if staff want to go on to the sale of single tickets. It is the earliest sensible time. */
    ondone: (singlesFrom?: string) => Promise<void>;
    onno: () => void;
  };
  let { subscription, renewal, zone, ondone, onno }: Props = $props();
  const saved = untrack(() => ({
    ...renewal,
    new_subscribers_from: subscription.on_sale_from ?? undefined,
    first_starts_at: includedDates(subscription).find(({ starts_at }) => Date.parse(starts_at) > cluster.now())
      ?.starts_at,
  }));
  const firstStart = untrack(() => (saved.first_starts_at ? deadline(saved.first_starts_at, zone) : ''));
  const isOpening = saved.phase === 'preparing';
  let form = $state(untrack(() => formOf(saved, cluster.now(), zone)));
  let setsSingles = $state(isOpening);
  const fault = $derived(faultOf(form, saved, cluster.now(), zone));
  const isSooner = $derived(!!form.answerBy && form.answerBy < wallOf(saved.answer_by ?? '', zone));
  const unseated = $derived(countOf(renewal, 'impossible').rights);
  const emails = $derived(countOf(renewal, 'undecided').rights - renewal.letters);
  const { currency } = $derived(renewal.renewed);
  const account = new Query(
    () => (isOpening && renewal.continuing) || undefined,
    () => given(client.GET('/api/v1/bank-account')),
  );
  const lacksAccount = $derived(account.value && !(account.value.iban && account.value.currency === currency));
  const search = new Query(() => saved.paused || undefined, readSearch);
  const isDue = $derived(Date.parse(bodyOf(form, saved, zone).answer_by) <= cluster.now());

  async function save(): Promise<void> {
    const on_sale_from = momentOf(form.newFrom, zone) || null;
    if (isOpening) await changeSubscription(subscription.id, { state: 'on_sale', on_sale_from });
    await setDeadlines(subscription.id, bodyOf(form, saved, zone));
    if (!isOpening && form.newFrom !== wallOf(saved.new_subscribers_from ?? '', zone))
      await changeSubscription(subscription.id, { on_sale_from });
    await ondone(setsSingles ? form.newFrom : undefined);
  }
</script>

{#snippet moment(field: Fault['field'], hint: string)}
  <label class="field">
    <span>{t(`renew.form.${field}`)}</span>
    <input
      type="datetime-local"
      max="9999-12-31T23:59"
      required={isOpening || field !== 'newFrom'}
      aria-invalid={fault?.field === field}
      bind:value={form[field]}
    />
    {#if fault?.field === field}
      <span class="wrong">{t(`renew.fault.${fault.why}`, { when: firstStart })}</span>
    {:else}
      <span class="hint">{hint}</span>
    {/if}
  </label>
{/snippet}

<ActionDialog
  title={t(isOpening ? 'renew.open' : saved.paused ? 'renew.on_hold.confirm' : 'renew.deadlines')}
  does={t(isOpening ? 'renew.open.do' : saved.paused ? 'renew.on_hold.confirm' : 'renew.deadlines.do')}
  ready={!fault}
  run={save}
  {onno}
>
  {#if saved.paused}
    {const isUnsure = $derived(!!search.value && !!logGapOf(search.value))}
    {#if search.value?.open}<p class="note warn">{t('renew.on_hold.sales', { n: search.value.open })}</p>{/if}
    <p class={['note', { warn: isUnsure }]}>
      {#if isUnsure}<strong>{t('renew.on_hold.unsure')}</strong>{/if}
      {t('renew.on_hold.later')}
    </p>
  {/if}
  {@render moment('answerBy', t(renewal.continuing ? 'renew.form.continuing' : 'renew.form.lapses'))}
  {#if saved.paused && isDue && !fault}<p class="note warn">{t('renew.on_hold.due')}</p>{/if}
  {#if isSooner}<p class="note warn">{t('renew.form.sooner')}</p>{/if}
  <label class="check"><input type="checkbox" bind:checked={form.hasSwaps} />{t('renew.form.hasSwaps')}</label>
  {#if form.hasSwaps}{@render moment('swapsUntil', t('renew.form.swapsUntil.hint'))}{/if}
  {@render moment('newFrom', t('renew.form.newFrom.hint'))}
  <label class="field">
    <span>{t('renew.form.offerDays')}</span>
    <input type="number" required min={OFFER_DAYS.min} max={OFFER_DAYS.max} bind:value={form.offerDays} />
    <span class="hint">{t('renew.form.offerDays.hint')}</span>
  </label>
  <label class="check"><input type="checkbox" bind:checked={setsSingles} />{t('renew.form.singles')}</label>
  {#if lacksAccount}
    <p class="note warn">
      {t('renew.open.no_account', { currency })}
      <a href="/admin/bank/settings">{t('renew.open.account')}</a>
    </p>
  {/if}
  {#if isOpening}
    <div class="note warn" data-invitations>
      <p>
        <strong>{t('renew.open.emails', { n: emails })}</strong>
        {#if renewal.letters}{t('renew.open.letters', { n: renewal.letters })}{/if}
        {#if unseated}{t('renew.open.impossible', {
            n: unseated,
          })}{/if}
      </p>
      <p>{t('renew.open.final')}</p>
    </div>
  {/if}
</ActionDialog>
