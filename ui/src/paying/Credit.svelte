<!-- Offers a signed-in customer their credit, which then pays like any gift voucher. -->
<script lang="ts">
  import type { Schemas } from '../api/client';
  import type { Quote } from '../basket/quote.svelte';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import { Work } from '../parts/work.svelte';
  import { CODES_MAX } from './codes';
  import CreditOffer from './CreditOffer.svelte';
  import { explained } from './words';

  let { quote, options }: { quote: Quote; options: Schemas['PaymentOptions'] } = $props();
  const work = new Work();
  const unused = $derived((options.credit ?? []).filter(({ code }) => !quote.gifts.includes(code)));
  const takesMore = $derived(options.due.amount > 0 && quote.gifts.length < CODES_MAX);

  const use = () =>
    work.do(async () => {
      for (const { code } of unused) {
        if (takesMore) work.problem ??= await quote.use({ gifts: [...quote.gifts, code] });
      }
    });
</script>

{#if unused.length && takesMore}
  <CreditOffer credit={unused} currency={options.due.currency} busy={work.busy} onuse={use} />
  {#if work.problem}<ProblemBox problem={explained(work.problem)} />{/if}
{/if}
