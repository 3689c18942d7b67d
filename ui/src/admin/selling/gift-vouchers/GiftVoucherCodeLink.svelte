<!-- A gift voucher's code, which leads to the voucher unless it is masked and so would find none. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { isMasked } from './masked-code';

  let { code }: { code: string } = $props();
</script>

{#if isMasked(code)}<Exact text={code} />{:else}<a href="/admin/gifts?code={encodeURIComponent(code)}">
    <Exact text={code} />
  </a>{/if}
