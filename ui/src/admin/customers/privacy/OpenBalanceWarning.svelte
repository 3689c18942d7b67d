<!-- Warns that money is still open with somebody whose data is about to be deleted. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { list, money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:admin-privacy';

  let { found }: { found: Schemas['Erasure'] & { email?: string } } = $props();
  const open = $derived((['owed', 'unpaid'] as const).filter((kind) => found[kind].length));
</script>

{#if open.length}
  <div class="note warn">
    {#each open as kind (kind)}<p>
        <strong><Filled text={t(`privacy.${kind}`)} amount={list(found[kind].map((one) => money(one)))} /></strong>
      </p>{/each}
    <p>
      {t('privacy.settle')}
      {#if found.email}<a
          href={found.emails.length > 1
            ? `/admin/customer/${found.customer}`
            : `/admin/orders?buyer=${encodeURIComponent(found.email)}`}
        >
          {t('privacy.see')}
        </a>{/if}
    </p>
  </div>
{/if}
