<!-- The one form for withdrawing from a contract or, with `?cancel`, cancelling it; and a notice that has been sent. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, meta, type Schemas } from '$lib/api/client';
  import { ofOrder, tokenIn } from '$lib/api/kept';
  import { memberTokenIn } from '$domain/memberships/proof';
  import { asSender } from '$shop/legal/sender';
  import WithdrawalForm from '$shop/legal/WithdrawalForm.svelte';
  import WithdrawalReceipt from '$shop/legal/WithdrawalReceipt.svelte';
  import { brand, ofHouse, sellerLine, wear } from '$lib/components/brand.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import Title from '$lib/components/Title.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import { t } from 'texts:withdraw';

  type Notice = Schemas['Termination'];
  type Found = { notice?: Notice; order?: Schemas['Order']; problem?: 'withdraw.no_notice' | 'withdraw.no_order' };

  let { id: _ }: { id: string } = $props();
  const query = $derived(new URLSearchParams(here.query));
  const token = $derived(
    tokenIn(here.hash) ?? memberTokenIn(here.hash) ?? ofOrder(query.get('order') ?? '')?.token ?? '',
  );
  const contact = $derived([sellerLine() || brand()?.name, brand()?.email].filter(Boolean).join(', '));
  let found: Found | undefined = $state.raw();
  const kind = $derived(found?.notice?.kind ?? (query.has('cancel') ? 'cancellation' : 'withdrawal'));
  const title = $derived(t(kind === 'withdrawal' ? 'nav.withdraw' : 'nav.cancel'));
  const organization = $derived((found?.notice ?? found?.order)?.organization ?? query.get('of') ?? meta('house')[0]);
  /** A sender who has proved nothing cannot read their notice again. */
  let sent: Notice | undefined;

  /** Whatever goes wrong here, the form is still offered. */
  async function read(termination: string | null, order: string | null): Promise<Found> {
    try {
      if (termination === sent?.id) return { notice: sent };
      if (termination) {
        const params = { path: { termination } };
        const notice = await asSender(token, (headers) =>
          given(client.GET('/api/v1/terminations/{termination}', { params, headers })),
        );
        return { notice };
      }
      if (!order) return {};
      const params = { path: { order } };
      return {
        order: await asSender(token, (headers) => given(client.GET('/api/v1/orders/{order}', { params, headers }))),
      };
    } catch {
      return { problem: termination ? 'withdraw.no_notice' : 'withdraw.no_order' };
    }
  }

  $effect(() => {
    let isCurrent = true;
    found = undefined;
    void read(query.get('notice'), query.get('order')).then((value) => {
      if (!isCurrent) return;
      found = value;
      // The footer's links may be followed from this very page, which then keeps its scroll position.
      scrollTo(0, 0);
    });
    return () => (isCurrent = false);
  });
  $effect(() => {
    const house = organization;
    if (found) untrack(() => void wear(house));
  });

  function show(notice: Notice): void {
    sent = notice;
    const more = notice.kind === 'cancellation' ? '&cancel' : '';
    go(`/withdraw?notice=${notice.id}&of=${notice.organization}${more}${token && `#${token}`}`, true);
  }
</script>

<Title text={title} />
<div class="page">
  <h1>{title}</h1>
  {#if found?.notice}
    <WithdrawalReceipt notice={found.notice} {token} onchange={(notice) => (found = { notice: (sent = notice) })} />
  {:else if found}
    <!-- Section 312k of the German Civil Code allows nothing beside the fields of a cancellation and its button. -->
    {#if kind === 'withdrawal'}<p class="say">{t('withdraw.lead.withdrawal')}</p>{/if}
    {#if found.problem}<p class="note warn" role="alert">{t(found.problem)}</p>{/if}
    <WithdrawalForm
      {kind}
      {organization}
      order={found.order}
      {token}
      ends={query.get('ends') === 'now' ? 'now' : 'term'}
      onsent={show}
    />
    {#if kind === 'withdrawal'}
      <h2 class="rule">{t('withdraw.right')}</h2>
      <p>{t('withdraw.right.period')}</p>
      <p>{t('withdraw.right.letter')} <a href="/legal{ofHouse()}">{contact || t('nav.legal')}</a></p>
      <p>{t('withdraw.right.effect')}</p>
      <p>{t('withdraw.right.not')}</p>
      <h2 class="rule">{t('withdraw.model')}</h2>
      {#each t('withdraw.model.text').split('\n') as text (text)}
        <p><Filled {text} seller={contact || '…'} /></p>
      {/each}
    {/if}
  {:else}
    <div class="skeleton" aria-hidden="true"><div></div></div>
  {/if}
</div>

<style>
  .page {
    max-inline-size: 38rem;
    overflow-wrap: anywhere;
  }
</style>
