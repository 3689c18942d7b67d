<!-- The basket, at `/basket` and at `/c/HOLD`. The second is also where the payment provider sends buyers back to, so a
     hold that has been ordered leads to its order. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { ofHold, tokenIn } from '$lib/api/kept';
  import { problemOf } from '$lib/api/problem';
  import { BasketContents, type Line } from '$shop/basket/contents.svelte';
  import LapsedHoldsNotice, { showWhy } from '$shop/basket/LapsedHoldsNotice.svelte';
  import { MoreThanSeats } from '$shop/basket/line-offers.svelte';
  import OffersAndCheckout from '$shop/basket/OffersAndCheckout.svelte';
  import BasketShowtimeCard from '$shop/basket/BasketShowtimeCard.svelte';
  import { adoptFromLink, basketItems, substitute, unpaidItems } from '$shop/basket/store.svelte';
  import BasketTimer from '$shop/basket/BasketTimer.svelte';
  import { isEmpty, WANTED } from '$shop/basket/wanted-lines.svelte';
  import { t } from 'texts:basket';
  import { home, wear } from '$lib/components/brand.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { go, here } from '$lib/navigation/router.svelte';

  let { id }: { id: string } = $props();
  // The page is made anew for each path.
  const pathHold = untrack(() => id);
  const linkedHolds = (): string[] => here.hash.match(/hld_\w+(?==)/g) ?? (pathHold ? [pathHold] : []);
  const adopt = () => adoptFromLink(pathHold && tokenIn(here.hash) ? `${pathHold}=${tokenIn(here.hash)}` : here.hash);
  adopt();
  const contents = new BasketContents(linkedHolds());
  const query = new URLSearchParams(here.query);
  const paymentToken = query.get('payment') ?? '';
  /** This browser has no token for the hold in the URL, and its own basket is not what the buyer came for. */
  const isForeign =
    !!pathHold && !ofHold(pathHold) && (!!paymentToken || query.has('redirect_status') || !basketItems().length);

  let chosenSeller: string | undefined = $state();
  let hasOrdered = false;
  /** The timer must not warn of a deadline that is about to move. */
  let isRenewed = $state(false);
  /** At first the seller of the hold in the URL, or else of the newest hold. Ids sort by time. */
  const shown = $derived.by(() => {
    const newest = [...contents.lines].sort((a, b) => (a.hold.id < b.hold.id ? 1 : -1));
    const first =
      newest.find((line) => line.seller === chosenSeller) ??
      newest.find((line) => line.hold.id === pathHold) ??
      newest.find((line) => line.isActive) ??
      newest[0];
    return { seller: first?.seller, organization: first?.show.event.organization };
  });
  const { seller, organization } = $derived(shown);
  const lines = $derived(contents.lines.filter((line) => line.seller === seller));
  const active = $derived(lines.filter((line) => line.isActive));
  const lapsed = $derived(lines.filter((line) => line.hasLapsed));
  const elsewhere = $derived(contents.lines.filter((line) => line.seller !== seller));
  const more = $derived(seller && organization ? untrack(() => new MoreThanSeats(seller, organization)) : undefined);
  const holdStates = $derived(lines.map(({ hold }) => `${hold.id} ${hold.state}`).join());
  let wereActive: Line[] = [];

  $effect(() => {
    const expired = wereActive.find((line) => line.hold.state === 'expired');
    wereActive = contents.lines.filter((line) => line.isActive);
    if (expired) untrack(() => showWhy(expired));
  });
  $effect(() => {
    if (more && holdStates) void untrack(() => more.load(lines));
  });
  $effect(() => {
    // Reading a performance dresses the page as its organization, so this runs again after each load.
    if (contents.isLoaded && contents.lines) void untrack(() => wear(organization));
    chosenSeller = seller;
  });
  $effect(() => {
    const { ordered } = contents;
    if (ordered && !hasOrdered) untrack(() => go(`/o/${ordered.order}#${ordered.token}`, true));
  });

  function reload(): void {
    if (!document.hidden && !hasOrdered && !isForeign) void contents.load();
  }
  function tryAgain(line: Line): void {
    chosenSeller = line.seller;
    void contents.holdAgain(line).then(() => showWhy(line));
  }
  function followOtherTab({ key }: StorageEvent): void {
    // Reading writes to the storage too, so only a later deadline is a reason to read.
    if (active.some(({ hold }) => (ofHold(hold.id)?.expiresAt ?? 0) > Date.parse(hold.expires_at))) reload();
    if (key !== WANTED || !more) return;
    more.wanted.read();
    if (!isEmpty(more.wanted.lines)) void more.loadParts();
  }
  async function start(): Promise<void> {
    const cancelled = new URLSearchParams(location.search).get('again');
    try {
      const wanted = cancelled && (await (await import('$shop/basket/refill')).refill(contents, cancelled));
      await contents.load();
      for (const line of contents.lines) if (query.get('retry')?.includes(line.hold.id)) tryAgain(line);
      if (wanted) {
        more?.wanted.change(wanted);
        void more?.load(lines);
      }
    } catch (error) {
      contents.problem = problemOf(error);
    }
    await contents.renew();
    isRenewed = true;
  }
  onMount(() => {
    if (!isForeign) void start();
  });
</script>

<svelte:document onvisibilitychange={reload} />
<svelte:window onhashchange={() => (adopt(), reload())} onstorage={followOtherTab} />

{#if isForeign}
  <div class="wrap page">
    {#await import('$shop/basket/PaymentOutcomeView.svelte') then { default: PaymentOutcome }}
      <PaymentOutcome token={paymentToken} buying="tickets" />
    {/await}
  </div>
{:else if contents.ordered || !(contents.isLoaded || contents.problem)}
  <div class="skeleton wrap" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{:else}
  <Title text={t('basket.title')} />
  <div>
    {#if contents.timed.length}<BasketTimer basket={contents} mayWarn={isRenewed}>
        <LapsedHoldsNotice lines={lapsed} />
      </BasketTimer>{/if}
    <div class="wrap page columns">
      <div class="items">
        <h1>{t('basket.title')}</h1>
        {#if contents.isUnpayable && active.length}
          {#await import('$shop/basket/BasketUnpayableNotice.svelte') then { default: Unpayable }}<Unpayable
              lines={active}
            />{/await}
        {/if}
        {#if contents.problem}<ProblemBox problem={contents.problem} retry={start} />{/if}
        {#if contents.hasDeadLink}<p class="note warn">{t('basket.dead')}</p>{/if}
        {#if lines.some(({ item }) => item.hold === substitute.hold)}
          <p class="note warn" role="status">{t('basket.substitute')}</p>
        {/if}
        {#if unpaidItems().length || new Set(active.map(({ item }) => item.showtime)).size < active.length}
          {#await import('$shop/basket/BasketDuplicateNotice.svelte') then { default: Duplicates }}
            <Duplicates {contents} lines={active} />
          {:catch}{/await}
        {/if}
        {#each lines as line (line)}<BasketShowtimeCard {line} {contents} />{/each}
        {#if elsewhere.length}
          {#await import('$shop/basket/OtherSellersNotice.svelte') then { default: OtherSellers }}
            <OtherSellers lines={elsewhere} onshow={(other) => (chosenSeller = other)} onretry={tryAgain} />
          {/await}
        {/if}
        {#if active.length}
          <p class="another"><a class="button quiet small" href={home()}>{t('basket.add')}</a></p>
        {:else if contents.isLoaded}
          {#if !lines.length}<p class="say">{t('basket.empty')}</p>{/if}
          <p><a class={['button', { main: !lines.length }]} href={home()}>{t('back.programme')}</a></p>
        {/if}
      </div>
      {#if active.length && organization && more}
        {#key more}
          <OffersAndCheckout
            {contents}
            lines={active}
            {lapsed}
            {more}
            {organization}
            onordered={() => (hasOrdered = true)}
          />
        {/key}
      {/if}
    </div>
  </div>
{/if}

<style>
  .page,
  .items {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--s4);
  }
  .page {
    gap: 0 clamp(2rem, 5vw, 4.5rem);
    padding-block: var(--s4) var(--s7);
  }
  .items > * {
    margin: 0;
  }
  .items > .another {
    margin-block-start: calc(-1 * var(--s2));
  }
  @media (min-width: 62rem) {
    .columns {
      grid-template-columns: minmax(0, 1fr) min(26rem, 36%);
      grid-template-rows: auto 1fr;
      padding-block-start: var(--s6);
    }
  }
</style>
