<!-- Has staff check an amount that they typed before the buyer is told that money will be sent back. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { t } from 'texts:admin-bank';

  type Credit = Schemas['BankCredit'];
  type Props = { credit: Credit; ondone: (credit: Credit) => void; onrefused: () => void; onno: () => void };
  let { credit, ondone, onrefused, onno }: Props = $props();

  async function submit(headers: Record<string, string>): Promise<void> {
    const [params, body] = [{ path: { credit: credit.id } }, { answer: 'amount_is_right' as const }];
    ondone(await given(client.POST('/api/v1/bank-credits/{credit}/answer', { params, headers, body })));
  }
</script>

<ActionDialog
  title={t('bank.confirm.title')}
  does={t('bank.confirm.do')}
  amount={money(credit.amount)}
  run={submit}
  {onrefused}
  {onno}
>
  <p><Filled text={t('bank.confirm.more')} amount={money(credit.amount)} rest={money(credit.rest)} /></p>
</ActionDialog>
