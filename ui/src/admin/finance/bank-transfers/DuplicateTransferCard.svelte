<!-- Asks whether a credit is the same transfer as an earlier record, and shows both side by side. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { t } from 'texts:admin-bank';

  type Credit = Schemas['BankCredit'];
  type Question = Schemas['BankCreditQuestion'];
  type Answer = Exclude<Schemas['BankCreditAnswer'], 'amount_is_right'>;
  type Props = {
    credit: Credit;
    question: Question;
    ondone: (credit: Credit) => void;
    onrefused: () => void;
    onno: () => void;
  };
  let { credit, question, ondone, onrefused, onno }: Props = $props();
  let answer: Answer | undefined = $state();
  const answers = $derived(question.answers.filter((one) => one !== 'amount_is_right'));
  const isMistyped = $derived(question.by_hand && !credit.by_hand && question.amount.amount !== credit.amount.amount);
  const isBatchSum = $derived(credit.doubt === 'batch_sum');

  const fieldsOf = (record: Credit | Question) =>
    [
      ['bank.amount', money(record.amount)],
      ['bank.booked', calendarDay(record.booked)],
      ['bank.from', record.payer],
      ['bank.role.iban', record.iban],
      ['bank.text', record.text],
      ['bank.question.orders', record.orders.map(({ id, buyer }) => buyer || id).join(', ')],
    ] as const;

  async function submit(headers: Record<string, string>): Promise<void> {
    if (!answer) return;
    const [params, body] = [{ path: { credit: credit.id } }, { answer }];
    ondone(await given(client.POST('/api/v1/bank-credits/{credit}/answer', { params, headers, body })));
  }
</script>

{#snippet side(title: string, record: Credit | Question)}
  <section>
    <h3>{title}<span class="small dim">{t(record.by_hand ? 'bank.by_hand' : 'bank.question.listed')}</span></h3>
    <dl>
      {#each fieldsOf(record) as [label, value] (label)}
        <div>
          <dt class="small dim">{t(label)}</dt>
          <dd class={{ strong: label === 'bank.amount' }}><Exact text={value || '–'} /></dd>
        </div>
      {/each}
    </dl>
  </section>
{/snippet}

<ActionDialog
  title={t(isBatchSum ? 'bank.question.batch' : 'bank.question')}
  does={t('bank.question.do')}
  ready={!!answer}
  run={submit}
  {onrefused}
  {onno}
>
  <div class="records">
    {@render side(t(isBatchSum ? 'bank.question.batch.part' : 'bank.question.earlier'), question)}
    {@render side(t('bank.question.this'), credit)}
  </div>
  <div role="radiogroup" aria-labelledby="confirm-title">
    {#each answers as one (one)}
      {const wording = $derived(isBatchSum && one !== 'part' ? (`batch.${one}` as const) : one)}
      <label class="check">
        <input type="radio" name="answer" value={one} bind:group={answer} />
        <span>
          <strong>{t(`bank.answer.${wording}`)}</strong><br />
          <span class="small dim">
            <Filled
              text={t(one === 'same' && isMistyped ? 'bank.answer.same.mistyped' : `bank.answer.${wording}.more`)}
              amount={money(credit.amount)}
              other={money(question.amount)}
            />
          </span>
        </span>
      </label>
    {/each}
  </div>
</ActionDialog>

<style>
  .records {
    display: grid;
    grid-template: repeat(7, auto) / repeat(2, minmax(0, 1fr));
    border: 1px solid var(--hair);
    border-radius: var(--r-control);
    overflow-wrap: anywhere;
  }
  section,
  dl {
    display: grid;
    grid-template-rows: subgrid;
  }
  section {
    grid-row: span 7;
    padding: var(--s2) var(--s3);
  }
  section + section {
    border-inline-start: 1px solid var(--hair);
  }
  dl {
    grid-row: span 6;
  }
  dl > div {
    padding-block-start: var(--s1);
  }
  h3,
  dl,
  dd {
    margin: 0;
  }
  h3 span {
    display: block;
    font-weight: 400;
  }
  label.check {
    display: flex;
    padding-block: var(--s1);
  }
</style>
