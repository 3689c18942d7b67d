<!-- Says above every staff page that online payments are in test mode. -->
<script lang="ts">
  import { tell } from 'texts:admin-frame';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { role } from '$admin/shared/session/session.svelte';
  import { method } from '$admin/shared/payments/method';

  const EVERY_MS = 60_000;
  let { organization }: { organization: string } = $props();
  repeat(EVERY_MS, () => method.load(organization));
</script>

{#if method.test}
  <p class="band no-print" data-test-mode><strong>{tell('band.test')}</strong> {tell('band.test.more')} {#if role() === 'owner'}<a href="/admin/payments">{tell('band.test.change')}</a>{/if}</p>
{/if}

<style>
  .band { max-inline-size: none; margin: 0; padding: var(--s2) var(--gutter); }
</style>
