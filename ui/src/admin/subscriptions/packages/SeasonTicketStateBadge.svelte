<!-- The state of a season ticket, as a tag. -->
<script lang="ts">
  import type { SeasonTicket } from '$admin/shared/subscriptions/subscription';
  import { t } from 'texts:admin-subscriptions';

  let { state }: { state: SeasonTicket['state'] } = $props();
</script>

<span class={['tag', { ok: state === 'active', warn: state === 'pending' }]}>{t(`subs.ticket.${state}`)}</span>
