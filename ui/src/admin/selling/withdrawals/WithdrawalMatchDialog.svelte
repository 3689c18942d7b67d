<!-- Asks for the booking reference of the order that a notice means, and shows whose it is. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import WithdrawalDeclaration from '$domain/legal/WithdrawalDeclaration.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Field from '$admin/kit/Field.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin-withdrawals';

  type Props = {
    notice: Schemas['Termination'];
    match: (order: string | undefined, headers: Record<string, string>) => Promise<void>;
    onno: () => void;
  };
  let { notice, match, onno }: Props = $props();
  let reference = $state(untrack(() => notice.reference));
  const search = new Query(
    () => reference.trim() || undefined,
    (buyer) => given(client.GET('/api/v1/orders', { params: { query: { buyer, limit: 2 } } })),
    { waitMs: 300 },
  );
  const order = $derived(search.current?.items.length === 1 ? search.current.items[0] : undefined);
</script>

<ActionDialog
  title={t('notices.match')}
  does={t('notices.match.do')}
  ready={!!order}
  request={order?.id}
  run={(headers) => match(order?.id, headers)}
  {onno}
>
  <WithdrawalDeclaration {notice} />
  <Field label={t('notices.match.reference')} verbatim maxlength={200} bind:value={reference} />
  <p role="status">
    {#if order}
      {const { booking_reference, buyer, total } = $derived(order)}
      <Exact text={[booking_reference, buyer.name, buyer.email, money(total)].filter(Boolean).join(' · ')} />
    {:else if search.current}{t('notices.match.none')}{/if}
  </p>
  {#if search.problem}<Refusal problem={search.problem} retry={search.reload} />{/if}
</ActionDialog>
