<!-- Reverses a credit or undoes a decision about it. It shows what will change before anything is sent. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { signedAmount } from './credit-lists';
  import { t } from 'texts:admin-bank+admin-corrections';

  type Credit = Schemas['BankCredit'];
  type Props = {
    credit: Credit;
    correction: Schemas['BankCreditCorrection'];
    isTakenBack: boolean;
    ondone: (credit: Credit) => void;
    onrefused: () => void;
    onno: () => void;
  };
  let { credit, correction, isTakenBack, ondone, onrefused, onno }: Props = $props();
  const { action, amount, effects } = $derived(correction);
  const wording = $derived(credit.payout ? 'payout' : action);
  let reason = $state('');

  async function submit(headers: Record<string, string>): Promise<void> {
    const [params, body] = [{ path: { credit: credit.id } }, { action, reason: reason.trim() }];
    ondone(await given(client.POST('/api/v1/bank-credits/{credit}/corrections', { params, headers, body })));
  }
</script>

<ActionDialog
  title={t(`bank.correct.${wording}.title`)}
  does={t(`bank.correct.${wording}.do`)}
  ready={!!reason.trim()}
  run={submit}
  {onrefused}
  {onno}
>
  <p class="dim">
    <Exact text={[money(signedAmount(credit)), calendarDay(credit.booked), credit.payer].filter(Boolean).join(' · ')} />
  </p>
  {#if isTakenBack && wording === 'unassign'}
    <p>{t('bank.correct.unassign.taken_back')}</p>
  {:else}
    <p><Filled text={t(`bank.correct.${wording}.more`)} amount={money(amount)} /></p>
  {/if}
  <label class="field">
    <span>{t('correct.reason')}</span>
    <input required maxlength="200" autocomplete="off" bind:value={reason} />
  </label>
  {#if effects.length}
    <strong>{t('correct.effect')}</strong>
    <dl data-effect>
      {#each effects as { order, booking_reference: reference, buyer, unpaid } (order)}
        <div>
          <dt>{buyer ? t('bank.order.of', { name: buyer }) : reference}</dt>
          <dd class="strong">
            <Filled text={t(unpaid.amount ? 'correct.to_pay' : 'correct.settled')} amount={money(unpaid)} />
          </dd>
        </div>
      {/each}
    </dl>
    {#if effects.some(({ issued, unpaid }) => issued && unpaid.amount)}
      <p>{t('bank.correct.issued')}</p>
      <p>{t('bank.correct.reminded')}</p>
    {/if}
  {/if}
  <p class="small dim">{amount.amount ? t('correct.kept') : t('bank.correct.logged')}</p>
</ActionDialog>

<style>
  p,
  dl,
  dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
  dl {
    border: 1px solid var(--hair);
    border-radius: var(--r-control);
  }
  dl > div {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--s3);
    padding: var(--s2) var(--s3);
  }
  dl > div + div {
    border-block-start: 1px solid var(--hair);
  }
</style>
