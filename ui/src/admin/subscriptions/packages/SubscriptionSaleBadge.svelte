<!-- Whether a subscription is on sale, as a tag. -->
<script lang="ts">
  import { tell } from 'texts:admin';
  import type { Subscription } from '$admin/shared/subscriptions/subscription';
  import { word } from 'texts:admin-subscriptions';

  let { subscription }: { subscription: Subscription } = $props();
  const { state, sale } = $derived(subscription);
</script>

{#if state !== 'on_sale'}<span class="tag">{tell(`state.${state}`)}</span>
{:else if sale === 'open'}<span class="tag ok">{tell('state.on_sale')}</span>
{:else}<span class="tag" class:warn={sale === 'not_yet'} class:bad={sale === 'unavailable'}>
    {word(`subs.sale.${sale}`)}
  </span>{/if}
