<!-- Whether a subscription is on sale, as a tag. -->
<script lang="ts">
  import type { Subscription } from '$admin/shared/subscriptions/subscription';
  import { t } from 'texts:admin+admin-subscriptions';

  let { subscription }: { subscription: Subscription } = $props();
  const { state, sale } = $derived(subscription);
</script>

{#if state !== 'on_sale'}<span class="tag">{t(`state.${state}`)}</span>
{:else if sale === 'open'}<span class="tag ok">{t('state.on_sale')}</span>
{:else}<span class={['tag', { warn: sale === 'not_yet', bad: sale === 'unavailable' }]}>
    {t(`subs.sale.${sale}`)}
  </span>{/if}
