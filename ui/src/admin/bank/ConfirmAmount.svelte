<!-- Has staff check an amount that they typed before the buyer is told that money will be sent back. -->
<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import { money } from '../../i18n/format';
  import Filled from '../../parts/Filled.svelte';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import { Once } from '../kit/once';
  import Refusal from '../Refusal.svelte';
  import { word } from 'texts:admin-bank';

  type Credit = Schemas['BankCredit'];
  type Props = { credit: Credit; ondone: (credit: Credit) => void; onrefused: () => void; onno: () => void };
  let { credit, ondone, onrefused, onno }: Props = $props();
  const [work, once] = [new Work(), new Once()];

  async function submit(): Promise<void> {
    const [params, body] = [{ path: { credit: credit.id } }, { answer: 'amount_is_right' as const }];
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

<Confirm
  title={word('bank.confirm.title')}
  does={word('bank.confirm.do')}
  amount={money(credit.amount)}
  busy={work.busy}
  onyes={submit}
  {onno}
>
  <p><Filled text={word('bank.confirm.more')} amount={money(credit.amount)} rest={money(credit.rest)} /></p>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
