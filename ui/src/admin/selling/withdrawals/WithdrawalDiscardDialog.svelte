<!-- Closes all open notices that match no contract, after counting them. Those that arrive meanwhile stay. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin-withdrawals';

  let { ondone, onno }: { ondone: () => void; onno: () => void } = $props();
  const discard = (body: Schemas['TerminationDiscard'], headers = {}) =>
    given(client.POST('/api/v1/terminations/discard', { headers, body }));
  const counted = Query.of(async () => {
    const query = { state: 'open', sort: 'newest', limit: 1 };
    const upTo = (await given(client.GET('/api/v1/terminations', { params: { query } }))).items[0]?.id ?? '';
    return { upTo, n: upTo ? (await discard({ up_to: upTo, preview: true })).discarded : 0 };
  });
  const { upTo, n } = $derived(counted.value ?? { upTo: '', n: 0 });
</script>

<ActionDialog
  title={t('notices.discard.title')}
  does={t('notices.discard.do', { n })}
  ready={n > 0}
  run={(headers) => discard({ up_to: upTo }, headers).then(ondone)}
  {onno}
>
  <p>{t('notices.discard.more')}</p>
  {#if counted.problem}<Refusal problem={counted.problem} retry={counted.reload} />{/if}
</ActionDialog>
