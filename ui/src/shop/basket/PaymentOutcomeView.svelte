<!-- What became of a payment, in a browser that cannot open its order: the provider sends buyers back in whichever
     browser its own page was open. What the provider adds to the URL proves nothing, so the cluster is asked. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import SignInLinkForm from '$domain/account/SignInLinkForm.svelte';
  import { orderStatusText } from '$domain/orders/status';
  import { client, given, type Schemas } from '$lib/api/client';
  import { follow } from '$lib/api/follow';
  import { isFinal, type Problem, problemOf } from '$lib/api/problem';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { t } from 'texts:outcome';

  let { token, buying }: { token: string; buying: 'tickets' | 'gift' | 'lines' } = $props();
  const [ASK_FIRST_MS, ASK_LAST_MS] = [700, 8_000];
  const OUTCOMES: Record<Schemas['OrderStatus'], 'pending' | 'paid' | 'failed' | 'refunded' | 'other'> = {
    starting: 'pending',
    unpaid: 'pending',
    confirming: 'pending',
    awaiting_transfer: 'pending',
    declined: 'failed',
    timed_out: 'failed',
    transfer_missed: 'failed',
    failed: 'failed',
    booked: 'paid',
    refunded: 'refunded',
    partly_refunded: 'refunded',
    credited: 'refunded',
    returned_to_voucher: 'refunded',
    cancelled: 'other',
    partly_cancelled: 'other',
    called_off: 'other',
    passed_on: 'other',
    exchange_unpaid: 'other',
    on_resale: 'other',
    refund_failed: 'other',
    donated: 'other',
    subscription_cancelled: 'other',
  };
  let status: Schemas['PaymentStatus'] | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  const isUnknown = $derived(!token || problem?.status === 404);
  const outcome = $derived(isUnknown ? 'unknown' : status && OUTCOMES[status.status]);
  const heading = $derived(
    outcome === 'other' ? status && orderStatusText(status.status) : outcome && t(`outcome.${outcome}`),
  );

  async function load(): Promise<void> {
    if (!token) return;
    try {
      status = await given(client.GET('/api/v1/payment-status', { params: { query: { token } } }));
      problem = undefined;
    } catch (error) {
      problem = problemOf(error);
    }
  }
  onMount(() => {
    void load();
    const isDue = () => !(problem && isFinal(problem)) && (!outcome || status?.state === 'pending');
    return follow(load, isDue, ASK_FIRST_MS, ASK_LAST_MS);
  });
</script>

{#if outcome}
  <Title text={heading ?? ''} />
  <div class="stack">
    <div aria-live="polite">
      <h1 data-outcome={outcome}>{heading}</h1>
      <p class="say">
        {#if outcome === 'paid'}{status?.email && t(`outcome.paid.${buying}`, { email: status.email })}
        {:else if outcome !== 'other'}{t(`outcome.${outcome}.more`)}{/if}
      </p>
    </div>
    {#if buying === 'tickets' && (outcome === 'paid' || outcome === 'unknown')}
      <SignInLinkForm lead={t('outcome.link')} next="/find" isMain />
    {/if}
    <p><a class="button quiet" href="/">{t('back.programme')}</a></p>
  </div>
{:else if problem}
  <h1>{t('outcome.unreachable')}</h1>
  <ProblemBox {problem} retry={load} />
{:else}
  <div class="skeleton" aria-hidden="true"><div></div></div>
{/if}
