<!-- Whether a webhook is on, and what is waiting for it or has failed. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { word } from 'texts:admin-webhooks';

  let { webhook }: { webhook: Schemas['Webhook'] } = $props();
</script>

<span class="row">
  <span class="tag" class:ok={webhook.enabled} class:bad={!webhook.enabled && webhook.disabled_reason !== 'staff'}>{word(webhook.enabled ? 'hooks.on' : 'hooks.off')}</span>
  {#if webhook.waiting}<span class="tag warn">{word('hooks.waiting', { n: webhook.waiting })}</span>{/if}
  {#if webhook.failed}<span class="tag bad">{word('hooks.failed', { n: webhook.failed })}</span>{/if}
</span>

<style>
  .row { display: inline-flex; flex-wrap: wrap; }
</style>
