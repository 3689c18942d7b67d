<!-- Offers the credit of the account and of this browser's orders, which then pays like any gift voucher. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import type { Quote } from '$shop/basket/quote.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { CODES_MAX } from './codes';
  import { type Credit, creditOf, loadKeptCredit } from './credit';
  import CreditOffer from './CreditOffer.svelte';
  import './words';

  type Props = { quote: Quote; options: Schemas['PaymentOptions']; organization: string };
  let { quote, options, organization }: Props = $props();
  let kept: Credit[] = $state.raw([]);
  onMount(() => void loadKeptCredit(organization).then((found) => (kept = found)));
  const work = new Work();
  const all = $derived([...kept, ...(options.credit ?? [])]);
  $effect(() => {
    quote.creditCodes = all.map(({ code }) => code);
  });
  const unused = $derived(
    creditOf([{ organization, credit: all }]).filter(
      ({ code, balance }) => balance.currency === options.due.currency && !quote.gifts.includes(code),
    ),
  );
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
  {#if work.problem}<ProblemBox problem={work.problem} />{/if}
{/if}
