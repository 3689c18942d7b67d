<!-- The withdrawals and cancellations that wait for staff, and those that have been dealt with. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import WithdrawalDeclaration from '$domain/legal/WithdrawalDeclaration.svelte';
  import WithdrawalEffectText from '$domain/legal/WithdrawalEffectText.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import WithdrawalDiscardDialog from './WithdrawalDiscardDialog.svelte';
  import WithdrawalMatchDialog from './WithdrawalMatchDialog.svelte';
  import { t } from 'texts:admin-withdrawals+withdraw';

  type Notice = Schemas['Termination'];
  let { id }: { id: string } = $props();
  const isDone = $derived(id === 'done');
  const [list, work] = [new Paged<Notice>(), new Work()];
  let asks: Notice | undefined = $state.raw();
  let matching: Notice | undefined = $state.raw();
  let isDiscarding = $state(false);

  $effect(() => {
    const wanted = isDone ? { state: 'done', sort: 'newest' } : { state: 'open' };
    untrack(() =>
      list.load((page) => given(client.GET('/api/v1/terminations', { params: { query: { ...wanted, ...page } } }))),
    );
  });

  /** A changed notice stays in its place, where the change can be undone. */
  async function show(changed: Notice): Promise<void> {
    list.items = list.items?.map((one) => (one.id === changed.id ? changed : one));
    asks = matching = undefined;
    await tick();
    document.getElementById(changed.id)?.focus();
  }
  const about = ({ id: termination }: Notice) => ({ params: { path: { termination } } });
  const change = (notice: Notice, body: Schemas['TerminationChange'], headers = {}) =>
    given(client.PATCH('/api/v1/terminations/{termination}', { ...about(notice), headers, body })).then(show);

  /** What can still go back of a member's deducted savings: what is owed, or else all of it. */
  const refundable = ({ state, contract, effect, refund_due }: Notice) =>
    state === 'carried_out' && contract === 'membership' ? (refund_due ?? effect?.set_off) : undefined;
  const partOf = (notice: Notice) => (notice.refund_due ? 'due' : 'all');
  const sum = $derived(asks && refundable(asks));

  /** The refund may have changed since the list was read. */
  async function ask(notice: Notice): Promise<void> {
    const fresh = await given(client.GET('/api/v1/terminations/{termination}', about(notice)));
    if (fresh.state === notice.state && (fresh.state === 'open' ? fresh.effect : refundable(fresh))) asks = fresh;
    else await show(fresh);
  }
</script>

<Head title={t('notices')} sub={t('notices.sub')}>
  {#if !isDone && list.items?.some(({ obstacle }) => obstacle === 'unmatched')}
    <button class="button" type="button" onclick={() => (isDiscarding = true)}>{t('notices.discard')}</button>
  {/if}
</Head>
<nav class="tabs" aria-label={t('notices')}>
  <a href="/admin/withdrawals" aria-current={isDone ? undefined : 'page'}>{t('notices.open')}</a>
  <a href="/admin/withdrawals/done" aria-current={isDone ? 'page' : undefined}>{t('notices.done')}</a>
</nav>
{#if list.problem}<Refusal problem={list.problem} retry={() => list.load()} />{/if}
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if list.items?.length}
  <div class="card">
    <ul class="plain">
      {#each list.items as notice (notice.id)}
        <li id={notice.id} tabindex="-1" data-notice={notice.state}>
          <div><WithdrawalDeclaration {notice} /></div>
          <div>
            <p>
              {#if notice.state === 'open'}
                {t(`notices.why.${notice.obstacle ?? (notice.proved ? 'ready' : 'unconfirmed')}`)}
                {#if notice.obstacle === 'needs_decision' && notice.contract === 'subscription'}{t(
                    'notices.why.end_seats',
                  )}{/if}
                {#if notice.effect}<WithdrawalEffectText {notice} />{/if}
              {:else if notice.refund_due}<Filled text={t('notices.why.due')} sum={money(notice.refund_due)} />
              {:else}<span class="tag">{t(`notices.${notice.state}`)}</span>
                {#if notice.effect}<WithdrawalEffectText {notice} />{/if}{/if}
            </p>
            <div class="row">
              {#if notice.state === 'open' && notice.effect}
                <button class="button main" type="button" onclick={() => work.do(() => ask(notice))}>
                  {t('notices.carry_out')}
                </button>
              {:else if refundable(notice)}
                <button
                  class={['button', { main: notice.refund_due }]}
                  type="button"
                  onclick={() => work.do(() => ask(notice))}
                >
                  {t(`notices.refund.${partOf(notice)}`)}
                </button>
              {/if}
              {#if notice.state === 'open' && !notice.proved}
                <button class="button" type="button" onclick={() => (matching = notice)}>
                  {t('notices.match')}
                </button>
              {/if}
              {#if notice.state !== 'carried_out'}
                {const next = $derived(notice.state === 'open' ? 'closed' : 'open')}
                <button class="button" type="button" onclick={() => work.do(() => change(notice, { state: next }))}>
                  {t(next === 'closed' ? 'notices.close' : 'notices.undo')}
                </button>
              {/if}
              {#if notice.order}<a href="/admin/order/{notice.order}">{t('notices.order')}</a>
              {:else}<a
                  href="/admin/customers?q={encodeURIComponent(
                    (!notice.membership && notice.reference) || notice.email,
                  )}"
                >
                  {t('notices.customer')}
                </a>{/if}
            </div>
          </div>
        </li>
      {/each}
    </ul>
    {#if list.next}
      <footer><button class="button" type="button" onclick={() => list.more()}>{t('more')}</button></footer>
    {/if}
  </div>
{:else if list.items}
  <div class="card empty"><p>{t(isDone ? 'notices.done.none' : 'notices.open.none')}</p></div>
{/if}
{#if isDiscarding}
  <WithdrawalDiscardDialog
    ondone={() => {
      isDiscarding = false;
      void list.load();
    }}
    onno={() => (isDiscarding = false)}
  />
{:else if matching}
  {const notice = $derived(matching)}
  <WithdrawalMatchDialog
    {notice}
    match={(order, headers) => change(notice, { order }, headers)}
    onno={() => (matching = undefined)}
  />
{:else if asks && sum}
  {const notice = $derived(asks)}
  <ActionDialog
    title={t(`notices.refund.${partOf(notice)}`)}
    does={t('notices.refund')}
    amount={money(sum)}
    run={(headers) => change(notice, { refund_set_off: partOf(notice) }, headers)}
    onno={() => (asks = undefined)}
  >
    <WithdrawalDeclaration {notice} />
    <p>
      <strong><Filled text={t('withdraw.refund')} sum={money(sum)} /></strong>
      {t('withdraw.refund.way')}
      {t('withdraw.refund.by_hand')}
    </p>
    <p>{t('notices.refund.sure')}</p>
  </ActionDialog>
{:else if asks}
  {const notice = $derived(asks)}
  <ActionDialog
    title={t(`notices.sure.${notice.kind}`)}
    does={t('notices.carry_out')}
    request={notice.effect?.refund.amount}
    run={(headers) => change(notice, { state: 'carried_out', expected_refund: notice.effect?.refund.amount }, headers)}
    onrefused={() => ask(notice).catch(() => undefined)}
    onno={() => (asks = undefined)}
  >
    <WithdrawalDeclaration {notice} />
    <p><WithdrawalEffectText {notice} /></p>
    <p>{t('notices.sure')}</p>
  </ActionDialog>
{/if}

<style>
  li {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
    gap: 0 var(--s5);
    padding: var(--s4);
    overflow-wrap: anywhere;
  }
  li:not(:last-child) {
    border-block-end: 1px solid var(--hair);
  }
</style>
