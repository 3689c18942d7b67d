<!-- One membership: its period, its tickets, and what staff can do with it. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { hasMailServer } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import CustomerChooseDialog from '$admin/shared/customers/CustomerChooseDialog.svelte';
  import { printer, printOut } from '$admin/shared/printing/printer.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import MembershipEndNotice from './MembershipEndNotice.svelte';
  import PrintedMemberCard from './PrintedMemberCard.svelte';
  import {
    changeMembership,
    type Membership,
    pathOf,
    readMembership,
  } from '$admin/shared/subscriptions/read-memberships';
  import MembershipTicketList from './MembershipTicketList.svelte';
  import { t } from 'texts:admin-memberships';

  /** On its order's page it links to the member, and elsewhere to the order. */
  type Props = { membership: Membership; isOnOrder?: boolean; giftUrl?: string | null; onchange: () => unknown };
  let { membership, isOnOrder = false, giftUrl, onchange }: Props = $props();
  const work = new Work();
  const { id, state: is, uses, number, valid_from: starts, valid_until: until, customer, order } = $derived(membership);
  const isRunning = $derived(is === 'active' || is === 'upcoming');
  let asks: 'day' | 'end' | 'member' | undefined = $state();
  let day = $state('');
  let isSent = $state(false);

  const close = () => (asks = work.problem = undefined);
  async function change(body: Parameters<typeof changeMembership>[1]): Promise<void> {
    await changeMembership(id, body);
    await onchange();
    [asks, isSent] = [undefined, false];
  }
  async function send(): Promise<void> {
    isSent = false;
    await given(client.POST('/api/v1/memberships/{membership}/emails', pathOf(id)));
    isSent = true;
  }
  async function print(): Promise<void> {
    const layout = printer();
    // A list of memberships comes without their QR codes.
    await printOut(
      PrintedMemberCard,
      { membership: await readMembership(id) },
      { ...layout, paper: layout.paper === 'roll' ? 'roll' : 'a4' },
    );
  }
</script>

{#snippet action(text: Parameters<typeof t>[0], onclick: () => unknown)}
  <button type="button" disabled={work.busy} {onclick}>{t(text)}</button>
{/snippet}

<div class="period" data-membership={is}>
  <div class="row">
    <strong>{membership.scheme_name}</strong>
    <span class={['tag', { ok: is === 'active', warn: is === 'pending' }]}>{t(`mem.state.${is}`)}</span>
    {#if isRunning && membership.cancelled && until}
      <span class="tag warn"><Filled text={t('mem.cancelled')} day={calendarDay(until)} /></span>
    {/if}
    {#if membership.visits}
      <strong data-visits>{t('mem.visits.left', { left: membership.visits_left ?? 0, n: membership.visits })}</strong>
    {/if}
    {#if starts && until}<Exact text="{calendarDay(starts)} – {calendarDay(until)}" />{/if}
    {#if number}<span class="dim">{t('mem.number')} <Exact text={number} /></span>{/if}
    {#if isOnOrder}
      {#if customer && may('sell')}<a href="/admin/customer/{customer}">{membership.name || t('mem.member')}</a>{/if}
    {:else if order}<a href="/admin/order/{order}">{t('mem.order')}</a>
    {:else}<span class="dim">
        {t(membership.origin === 'import' ? 'mem.origin.import' : 'mem.origin.staff')}
      </span>{/if}
  </div>
  {#if is === 'gift' && giftUrl}<p class="small">
      {t('mem.gift.link')} <a href={giftUrl} target="_blank">{giftUrl}</a>
    </p>{/if}
  {#if uses.length}
    <details>
      <summary>{t('mem.uses', { n: uses.reduce((n, use) => n + use.tickets, 0) })}</summary>
      <MembershipTicketList {uses} />
    </details>
  {/if}
  {#if may('sell')}
    <div class="acts">
      {#if isRunning}
        {@render action('mem.card.print', () => work.do(print))}
        {#if hasMailServer()}{@render action('mem.card.send', () => work.do(send))}{/if}
      {/if}
      {#if isRunning || is === 'lapsed'}{@render action('mem.day', () => ([asks, day] = ['day', until ?? '']))}{/if}
      {#if isRunning && !membership.renewed}
        {const { cancelled } = $derived(membership)}
        {@render action(cancelled ? 'mem.cancel.undo' : 'mem.cancel', () =>
          work.do(() => change({ cancelled: !cancelled })),
        )}
      {/if}
      {#if is === 'gift'}{@render action('mem.activate', () => (asks = 'member'))}
      {:else if isRunning}{@render action('mem.end', () => (asks = 'end'))}
      {:else if is === 'ended'}{@render action('mem.end.undo', () => work.do(() => change({ ended: false })))}{/if}
      <span role="status">{isSent ? t('mem.card.sent') : ''}</span>
    </div>
  {/if}
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</div>
{#if asks === 'day'}
  <ActionDialog title={t('mem.day')} does={t('mem.day.do')} run={() => change({ valid_until: day })} onno={close}>
    <label class="field">
      <span>{t('mem.last_day')}</span>
      <input type="date" required min={starts} max="9999-12-31" bind:value={day} />
      <span class="hint">{t('mem.day.hint', { day: calendarDay(until ?? '') })}</span>
    </label>
    {#if membership.renewed}<p>{t('mem.moves')}</p>{/if}
  </ActionDialog>
{:else if asks === 'end'}
  <ActionDialog
    title={t('mem.end.sure', { name: membership.scheme_name })}
    does={t('mem.end.do')}
    grave
    run={() => change({ ended: true })}
    onno={close}
  >
    <p>{t('mem.end.more')}{order ? ` ${t('mem.end.paid')}` : ''}</p>
    <MembershipEndNotice {id} />
  </ActionDialog>
{:else if asks === 'member'}
  <CustomerChooseDialog
    title={t('mem.activate')}
    does={t('mem.activate.do')}
    hint={t('mem.activate.hint')}
    onchosen={(one) => change({ customer: one.id })}
    onno={close}
  />
{/if}

<style>
  .period {
    display: grid;
    gap: var(--s1);
    padding-block: var(--s2);
    border-block-start: 1px solid var(--hair);
    overflow-wrap: anywhere;
  }
  p {
    margin-block: 0;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    justify-content: start;
    align-items: center;
    gap: 0 var(--s3);
  }
</style>
