<!-- Asks whether a credit is the same transfer as an earlier record, and shows both side by side. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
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
  const [work, once] = [new Work(), new Once()];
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

  async function submit(): Promise<void> {
    if (!answer) return;
    const [params, body] = [{ path: { credit: credit.id } }, { answer }];
    await work.do(async () => {
      ondone(
        await once.send((headers) =>
          given(client.POST('/api/v1/bank-credits/{credit}/answer', { params, headers, body })),
        ),
      );
    });
    if (work.problem) onrefused();
  }
</script>

{#snippet side(title: string, record: Credit | Question)}
  <section>
    <h3>{title}<span class="small dim">{t(record.by_hand ? 'bank.by_hand' : 'bank.question.listed')}</span></h3>
    <dl>
      {#each fieldsOf(record) as [label, value] (label)}
        <div>
          <dt class="small dim">{t(label)}</dt>
          <dd class:strong={label === 'bank.amount'}><Exact text={value || '–'} /></dd>
        </div>
      {/each}
    </dl>
  </section>
{/snippet}

<Confirm
  title={t(isBatchSum ? 'bank.question.batch' : 'bank.question')}
  does={t('bank.question.do')}
  busy={work.busy}
  ready={!!answer}
  onyes={submit}
  {onno}
>
  <div class="records">
    {@render side(t(isBatchSum ? 'bank.question.batch.part' : 'bank.question.earlier'), question)}
    {@render side(t('bank.question.this'), credit)}
  </div>
  <div role="radiogroup" aria-labelledby="confirm-title">
    {#each answers as one (one)}
      {@const wording = isBatchSum && one !== 'part' ? (`batch.${one}` as const) : one}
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
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>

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
