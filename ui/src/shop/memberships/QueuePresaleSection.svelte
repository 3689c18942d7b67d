<!-- Below the waiting room during a presale: who can queue when, and how to get into the members' line. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import type { Access } from './access.svelte';
  import { presaleOfCode } from '$domain/memberships/membership-api';
  import { presalesOf } from '$domain/memberships/presale-rules';
  import PresaleTimetable from './PresaleTimetable.svelte';
  import PresaleAccessOptions from './PresaleAccessOptions.svelte';
  import { t } from 'texts:members';

  let { access, zone, onchange }: { access: Access; zone: string; onchange: () => void } = $props();
  const { sale } = $derived(access);
  const [first] = $derived(presalesOf(sale, now()));

  async function useCode(code: string): Promise<boolean> {
    const codeFrom = await presaleOfCode(sale.id, code);
    if (!codeFrom) return false;
    access.choose({ code, codeFrom });
    onchange();
    return true;
  }
</script>

{#if first}
  <section class="stack" data-presale>
    <h2>{t('members.presale.title')}</h2>
    <PresaleTimetable {sale} {zone} />
    {#if access.from !== first.from}<PresaleAccessOptions {sale} schemes={access.schemes} oncode={useCode} />{/if}
  </section>
{/if}
