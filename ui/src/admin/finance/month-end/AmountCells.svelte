<!-- Table cells with amounts; the last is the result of the others. -->
<script lang="ts">
  import { amountIn } from '$admin/kit/money/format';

  /** On a phone, each amount has its label beside it. */
  let { values, labels, currency }: { values: number[]; labels: string[]; currency: string } = $props();
</script>

{#each values as value, nth (nth)}
  <td class={['n', { dim: !value, strong: nth === values.length - 1 }]} data-label={labels[nth]} translate="no">
    {value ? amountIn(currency)(value) : '–'}
  </td>
{/each}
