<!-- Renewing a subscription, from the link in an e-mail or with the code of a letter. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { follow } from '$lib/api/follow';
  import { t } from 'texts:base';
  import { wear } from '$lib/components/brand.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { here, routeOf } from '$lib/navigation/router.svelte';
  import { codeIn } from '$shop/renewal/renewal-code';
  import RenewalCodeForm from '$shop/renewal/RenewalCodeForm.svelte';
  import { Renewal } from '$shop/renewal/renewal.svelte';
  import RenewalOfferPage from '$shop/renewal/RenewalOfferPage.svelte';

  let { id: _ }: { id: string } = $props();
  /** A payment or a deadline may change the page, in ms. */
  const [LOOK_FIRST, LOOK_LAST] = [5_000, 120_000];
  // What follows the `#` of the next page is no code.
  const code = $derived(routeOf(here.path).page === 'renew' ? codeIn(here.hash) : undefined);
  const renewal = $derived(code ? new Renewal(code) : undefined);
  const problem = $derived(renewal?.problem);
  const isWrong = $derived(problem?.status === 401 || problem?.status === 404);

  $effect(() => {
    const current = renewal;
    if (code === '') untrack(() => void wear(new URLSearchParams(here.query).get('of') ?? undefined));
    if (!current) return;
    untrack(() => void current.load());
    return follow(current.load, () => !!current.right && !current.isBusy, LOOK_FIRST, LOOK_LAST);
  });
</script>

{#if renewal?.right}
  {#key renewal}<RenewalOfferPage {renewal} right={renewal.right} />{/key}
{:else if code === '' || isWrong}
  <div class="wrap page"><RenewalCodeForm wrong={code ?? ''} /></div>
{:else if problem}
  <div class="wrap page">
    <h1>{t('problem.title')}</h1>
    <ProblemBox {problem} retry={renewal?.load} />
  </div>
{:else}
  <div class="skeleton wrap" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{/if}

<style>
  .page {
    padding-block: var(--s5) var(--s7);
  }
</style>
