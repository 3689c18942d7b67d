<!-- The form for a change to selected performances, above its preview. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { cluster } from '$lib/api/clock';
  import { money } from '$lib/i18n/format';
  import { costsMoney } from '$domain/showtimes/sale';
  import { LIMITS } from '$admin/catalogue/showtimes/patches';
  import SalesEndFields from '$admin/catalogue/showtimes/SalesEndFields.svelte';
  import EventUnpayableWarning from '$admin/catalogue/events/EventUnpayableWarning.svelte';
  import OnlyForFields from '$admin/catalogue/presales/OnlyForFields.svelte';
  import PresaleFields from '$admin/catalogue/presales/PresaleFields.svelte';
  import CapacityChangeDialog from './CapacityChangeDialog.svelte';
  import { choiceOf, newChoice } from './choice';
  import CustomerChoiceFields from './CustomerChoiceFields.svelte';
  import ChoiceEndWarning from './ChoiceEndWarning.svelte';
  import { concerned, editsOf, type Form, limitValue, MINUTES_MAX } from './change-form';
  import ChangePreviewDialog from './ChangePreviewDialog.svelte';
  import type { Row } from './preview-rows';
  import VenuePlanField from './VenuePlanField.svelte';
  import { t } from 'texts:admin-changes+admin-dates';

  type Props = {
    form: Form;
    selected: Schemas['Showtime'][];
    ondone: (changed: Row[]) => unknown;
    onclose: () => void;
  };
  let { form = $bindable(), selected, ondone, onclose }: Props = $props();
  const RANGES = { order: [1, 100, 1], buyer: [1, 10_000, 1], basket: [0.5, 120, 0.5] } as const;
  // svelte-ignore state_referenced_locally
  const { kind } = form;
  // The list behind the preview reloads now and then, which must not change what staff are reviewing.
  // svelte-ignore state_referenced_locally
  const showtimes = concerned(kind, selected);
  let draft = $state(newChoice(showtimes[0], kind === 'postponed', cluster.now()));
  const mayOfferChoice = $derived(kind === 'cancelled' || (kind === 'postponed' && !form.hasNewDate));
  const offersChoice = $derived(mayOfferChoice && form.refunds === 'choice');
  const choice = $derived(offersChoice ? choiceOf(draft, cluster.now()) : undefined);
  const edits = $derived(offersChoice && !choice ? undefined : editsOf(form, showtimes));

  function action(n: number, refunds: Schemas['ChangeRefunds'][]): string {
    const paid = refunds.map(({ total, unpaid }) => ({ ...total, amount: total.amount - unpaid.amount }));
    const price = paid.flatMap((sum) => (sum.amount ? money(sum) : [])).join(' + ');
    if (price && !offersChoice) return t('change.yes.refund', { n, price });
    if (
      kind === 'time' ||
      kind === 'length' ||
      kind === 'capacity' ||
      kind === 'venue' ||
      kind === 'opening' ||
      kind === 'presales' ||
      kind === 'only_for' ||
      kind === 'limits'
    )
      return t('change.yes', { n });
    if (kind === 'postponed' && form.hasNewDate) return t('change.yes.moved', { n });
    return t(`change.yes.${kind === 'reinstate' ? 'on_sale' : kind}`, { n });
  }
</script>

{#snippet clock(label: string, hint = '')}
  <label class="field">
    <span>{label}</span><input type="time" required bind:value={form.clock} />{#if hint}<span class="hint">
        {hint}
      </span>{/if}
  </label>
{/snippet}
{#snippet reason()}
  <label class="field">
    <span>{t('change.reason')}</span><input maxlength="400" bind:value={form.reason} /><span class="hint">
      {t('change.reason.hint')}
    </span>
  </label>
{/snippet}

{#if kind === 'capacity'}
  <CapacityChangeDialog {showtimes} {ondone} {onclose} />
{:else}
  <ChangePreviewDialog
    title={t(`change.ask.${kind}`)}
    {edits}
    refunds={kind === 'cancelled' && form.refunds !== 'choice' ? form.refunds : 'later'}
    {choice}
    {action}
    mayReinstate={kind === 'reinstate'}
    isGrave={kind === 'cancelled'}
    {ondone}
    {onclose}
  >
    {#if kind === 'time'}
      <div class="fields">{@render clock(t('change.clock'), t('change.clock.hint'))}{@render reason()}</div>
    {:else if kind === 'length'}
      <div class="fields">
        <label class="field">
          <span>{t('dates.lasts')}</span>
          <input type="number" min="1" max={MINUTES_MAX} required bind:value={form.minutes} />
        </label>
      </div>
    {:else if kind === 'opening'}
      <div class="fields">
        <label class="field">
          <span>{t('change.opens')}</span>
          <select bind:value={form.opens}>
            {#each ['at', 'before', 'now'] as const as one (one)}<option value={one}>
                {t(`change.opens.${one}`)}
              </option>{/each}
          </select>
        </label>
        {#if form.opens === 'at'}
          <label class="field">
            <span>{t('change.opens.when')}</span><input type="datetime-local" required bind:value={form.opensAt} />
          </label>
        {:else if form.opens === 'before'}
          <label class="field">
            <span>{t('change.opens.days')}</span><input
              type="number"
              min="0"
              max="999"
              required
              bind:value={form.daysBefore}
            />
          </label>
          {@render clock(t('change.opens.clock'))}
        {/if}
      </div>
    {:else if kind === 'venue'}
      <VenuePlanField bind:plan={form.value} {showtimes} />
    {:else if kind === 'presales'}
      <PresaleFields bind:rows={form.presales} />
    {:else if kind === 'only_for'}
      <OnlyForFields bind:chosen={form.holders} />
    {:else if kind === 'limits'}
      <div class="fields">
        <label class="field">
          <span>{t('change.limit')}</span>
          <select
            bind:value={
              () => form.limit, (limit) => Object.assign(form, { limit, value: limitValue(limit, showtimes) })
            }
          >
            {#each LIMITS.filter((one) => one !== 'singles' || showtimes.some(({ unnumbered }) => !unnumbered)) as limit (limit)}<option
                value={limit}
              >
                {t(`dates.${limit}`)}
              </option>{/each}
          </select>
        </label>
        {#if form.limit === 'ends'}<SalesEndFields bind:minutes={form.value} />{:else}
          <label class="field">
            <span>{t(`dates.${form.limit}`)}</span>
            {#if form.limit === 'singles'}
              <select bind:value={form.value}>
                {#each ['off', 'aisle_ok', 'strict'] as const as rule (rule)}<option value={rule}>
                    {t(`dates.singles.${rule}`)}
                  </option>{/each}
              </select>
            {:else}
              {const [min, max, step] = $derived(RANGES[form.limit])}
              <input
                type="number"
                {min}
                {max}
                {step}
                bind:value={() => form.value, (to) => (form.value = String(to ?? ''))}
              />
              <span class="hint">{t('change.limit.hint')}</span>
            {/if}
          </label>{/if}
      </div>
    {:else if kind === 'postponed'}
      <fieldset class="field">
        <legend>{t('change.new')}</legend>
        <label class="check">
          <input type="radio" name="new-date" value={false} bind:group={form.hasNewDate} />{t('change.new.open')}
        </label>
        <label class="check">
          <input type="radio" name="new-date" value={true} bind:group={form.hasNewDate} />{t('change.new.known')}
        </label>
      </fieldset>
      <div class="fields">
        {#if form.hasNewDate}
          <label class="field">
            <span>{t(showtimes.length > 1 ? 'change.new.first' : 'change.new.day')}</span><input
              type="date"
              required
              bind:value={form.day}
            />
            {#if showtimes.length > 1}<span class="hint">{t('change.new.others')}</span>{/if}
          </label>
          {#if showtimes.length === 1}{@render clock(t('change.clock'))}{/if}
        {/if}
        {@render reason()}
      </div>
      {#if mayOfferChoice}<label class="check">
          <input
            type="checkbox"
            bind:checked={() => offersChoice, (isOn) => (form.refunds = isOn ? 'choice' : 'later')}
          />{t('change.refund.choice')}
        </label>{/if}
    {:else if kind === 'cancelled'}
      <div class="fields">
        {@render reason()}
        <label class="field">
          <span>{t('change.refund')}</span>
          <select bind:value={form.refunds}>
            {#each ['full', 'without_fees', 'choice', 'later'] as const as one (one)}<option value={one}>
                {t(`change.refund.${one}`)}
              </option>{/each}
          </select>
        </label>
      </div>
    {:else}
      <p>{t(`change.hint.${form.toDraft ? 'draft' : kind}`)}</p>
      {#if kind === 'on_sale' || kind === 'reinstate'}
        <EventUnpayableWarning dates={showtimes.filter(costsMoney).map((one) => ({ ...one, state: 'on_sale' }))} />
      {/if}
      {#if kind === 'closed'}<label class="check">
          <input type="checkbox" bind:checked={form.toDraft} />{t('change.draft')}
        </label>{/if}
    {/if}
    {#if offersChoice}<CustomerChoiceFields bind:draft isPostponed={kind === 'postponed'} />{/if}
    {#if edits}<ChoiceEndWarning
        {showtimes}
        {edits}
        isReplaced={offersChoice || (kind === 'cancelled' && form.refunds !== 'later')}
      />{/if}
  </ChangePreviewDialog>
{/if}

<style>
  fieldset .check {
    display: flex;
    margin: 0;
    font-size: inherit;
    font-weight: 400;
  }
  fieldset input {
    min-block-size: 0;
  }
</style>
