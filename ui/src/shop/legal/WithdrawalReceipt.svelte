<!-- A withdrawal or cancellation that has arrived: what has come of it, and a record to print or save. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { isKnown } from '$lib/api/kept';
  import { houseName, sellerLine } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import WithdrawalDeclaration from '$domain/legal/WithdrawalDeclaration.svelte';
  import WithdrawalEffectText from '$domain/legal/WithdrawalEffectText.svelte';
  import { forgetJoinedBy } from '$domain/memberships/joined.svelte';
  import { asSender, isMemberToken } from './sender';
  import { t } from 'texts:withdraw';

  type Notice = Schemas['Termination'];
  let { notice, token, onchange }: { notice: Notice; token: string; onchange: (notice: Notice) => void } = $props();
  const work = new Work();
  const isDone = $derived(notice.state === 'carried_out');
  const orderToken = $derived(isMemberToken(token) ? '' : token);
  let outcome: HTMLElement | undefined = $state();
  onMount(() => outcome?.focus({ preventScroll: true }));

  $effect(() => {
    const { kind, contract, order } = notice;
    if (isDone && kind === 'withdrawal' && contract === 'membership' && order) untrack(() => forgetJoinedBy(order));
  });

  async function confirm(): Promise<void> {
    if (work.busy) return;
    const [path, params] = ['/api/v1/terminations/{termination}', { path: { termination: notice.id } }] as const;
    const body = { state: 'carried_out', expected_refund: notice.effect?.refund.amount } as const;
    await work.do(async () =>
      onchange(await asSender(token, (headers) => given(client.PATCH(path, { params, headers, body })))),
    );
    if (!work.problem) outcome?.focus();
    else if (work.problem.reason === 'refund-changed') {
      // If this fails, the next press is refused too, and reads it again.
      await asSender(token, (headers) => given(client.GET(path, { params, headers }))).then(onchange, () => undefined);
    }
  }
</script>

<div class={['note', { good: isDone }]} tabindex="-1" bind:this={outcome} data-notice={notice.state}>
  <h2>{t(`withdraw.${isDone ? 'done' : 'sent'}.${notice.kind}`)}</h2>
  {#if isDone}
    <p><WithdrawalEffectText {notice} /></p>
    <p>{t('withdraw.mail', { email: notice.email })}</p>
  {:else if notice.state === 'closed'}
    <p>{t('withdraw.closed')}</p>
  {:else if notice.effect}
    <p>{t(notice.proved ? 'withdraw.confirm.sum' : 'withdraw.confirm')}</p>
    <p><WithdrawalEffectText {notice} /> {t('withdraw.final')}</p>
    <button class="button main no-print" type="button" onclick={confirm}>{t(`withdraw.send.${notice.kind}`)}</button>
  {:else}
    <p>
      {#if notice.obstacle}{t(`withdraw.obstacle.${notice.obstacle}`)} {t('withdraw.decides')}
      {:else}{t('withdraw.next')}{/if}
    </p>
    <p>{t('withdraw.mail', { email: notice.email })}</p>
  {/if}
</div>
{#if work.problem}<ProblemBox problem={work.problem} />{/if}
<div class="panel">
  <p><Exact text={sellerLine() || houseName()} /></p>
  <WithdrawalDeclaration {notice} />
  <div class="row no-print">
    <button class="button" type="button" onclick={() => print()}>{t('withdraw.print')}</button>
    {#if notice.order && (orderToken || isKnown())}<a href="/o/{notice.order}{orderToken && `#${orderToken}`}">
        {t('withdraw.order')}
      </a>{/if}
  </div>
</div>

<style>
  .note {
    outline: none;
  }
  @media print {
    .note,
    .panel {
      background: none;
    }
  }
</style>
