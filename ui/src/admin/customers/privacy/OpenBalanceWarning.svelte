<!-- Warns that money is still open with somebody whose data is about to be deleted. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { list, money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { tell } from 'texts:admin-privacy';

  let { found }: { found: Schemas['Erasure'] & { email?: string } } = $props();
  const open = $derived((['owed', 'unpaid'] as const).filter((kind) => found[kind].length));
</script>

{#if open.length}
  <div class="note warn">
    {#each open as kind (kind)}<p>
        <strong><Filled text={tell(`privacy.${kind}`)} amount={list(found[kind].map((one) => money(one)))} /></strong>
      </p>{/each}
    <p>
      {tell('privacy.settle')}
      {#if found.email}<a
          href={found.emails.length > 1
            ? `/admin/customer/${found.customer}`
            : `/admin/orders?buyer=${encodeURIComponent(found.email)}`}
        >
          {tell('privacy.see')}
        </a>{/if}
    </p>
  </div>
{/if}
