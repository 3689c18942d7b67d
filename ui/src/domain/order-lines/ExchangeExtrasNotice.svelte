<!-- What becomes of the extras that an exchange leaves without a ticket. They are not part of its difference. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { lineName } from './lines';
  import { t } from 'texts:lines';

  let { extras }: { extras: Schemas['FollowingExtra'][] } = $props();
</script>

{#each extras as extra, n (n)}
  <p class={['small', !extra.moves_to && 'note warn']} data-following>
    <Filled
      text={t(extra.moves_to ? 'lines.exchange.moves' : 'lines.exchange.refunded')}
      line={lineName({ ...extra, kind: 'extra' })}
      sum={money(extra.total)}
    />
  </p>
{/each}
