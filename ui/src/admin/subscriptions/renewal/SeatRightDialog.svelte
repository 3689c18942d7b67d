<!-- One subscriber's renewal. Staff answer for them here when they ring, write or come to the desk. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { money } from '$lib/i18n/format';
  import { copy } from '$lib/components/copy';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import ReplaceLinkButton from '$admin/shared/customers/ReplaceLinkButton.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { remarksOn, unsoldIn, wantedBy, whyUntold } from './seat-right-text';
  import type { LiveRenewal } from './live-renewal.svelte';
  import {
    answer,
    deadline,
    deskLink,
    offer,
    readRight,
    type Renewal,
    type Right,
    saveLetters,
    seatsOf,
    signed,
    yearOf,
  } from './renewal';
  import SeatRightReseatDialog from './SeatRightReseatDialog.svelte';
  import SeatRightStateBadge from './SeatRightStateBadge.svelte';
  import SeatRightTicketsDialog from './SeatRightTicketsDialog.svelte';
  import SeatWishEditDialog from './SeatWishEditDialog.svelte';
  import { t } from 'texts:admin+admin-renewal+admin-subscriptions';

  type Question = 'told' | 'keep' | 'pause' | 'end' | 'leave' | 'undo' | 'bring_back';
  let { live, renewal, listed, onclose }: { live: LiveRenewal; renewal: Renewal; listed: Right; onclose: () => void } =
    $props();
  const work = new Work();
  let sheet: HTMLDialogElement;
  let heading: HTMLElement;
  let asks: Question | 'wishes' | 'seats' | 'tickets' | undefined = $state();
  let said = $state('');
  // The list may be behind, so the subscriber is read again, on opening and after each change.
  let right = $derived(listed);

  const { can, state: standing, code } = $derived(right);
  const link = $derived(`${location.origin}/renew#${code}`);
  const hasPlan = $derived(!!live.house?.count);
  const questions = $derived(
    (['keep', 'pause', 'end', 'undo', 'bring_back'] as const)
      .filter((one) => can[one])
      .map((one): Question => (one === 'end' && standing === 'waiting' ? 'leave' : one)),
  );
  const canReseat = $derived(hasPlan && !['kept', 'ordered'].includes(standing));
  // A new offer would take somebody who wants to move out of the swap round.
  const canChangeTickets = $derived(['draft', 'open'].includes(standing));

  const read = async () => void (right = await readRight(listed.id));
  onMount(() => {
    sheet.showModal();
    heading.focus();
    void work.do(read);
  });

  async function back(): Promise<void> {
    asks = undefined;
    await tick();
    // The button that led away may have gone with the change.
    heading?.focus();
  }
  async function changed(): Promise<void> {
    await read();
    said = t('renew.saved');
    void live.reload();
    await back();
  }
  async function confirm(question: Question, headers: Record<string, string>): Promise<void> {
    [said, work.problem] = ['', undefined];
    if (question === 'bring_back') await offer(right.id, {}, headers);
    else await answer(right.id, { decision: question === 'leave' ? 'end' : question }, headers);
    await changed();
    if (question === 'leave') sheet.close();
  }
</script>

<dialog class="sheet" aria-labelledby="right-title" bind:this={sheet} {onclose}>
  <div class="stack">
    <div class="row">
      <h2 id="right-title" tabindex="-1" bind:this={heading}>{right.name || right.email}</h2>
      <SeatRightStateBadge {right} />
    </div>
    <dl class="pairs">
      <dt>{t('renew.seats')}</dt>
      <dd>
        <Exact text={seatsOf(right) || wantedBy(right, live.house?.tiers ?? [])} />
        {#each remarksOn(right) as remark (remark)}<div class="small dim">{remark}</div>{/each}
      </dd>
      {#if right.price}<dt>{t('subs.price')}</dt>
        <dd><Exact text={money(right.price)} /></dd>{/if}
      <dt>{t(right.origin === 'waitlist' ? 'renew.since.short' : 'renew.since')}</dt>
      <dd>{yearOf(right.since, live.zone)}</dd>
      {#if right.answer_by && standing === 'open'}<dt>{t('renew.form.answerBy')}</dt>
        <dd><Exact text={deadline(right.answer_by, live.zone)} /></dd>{/if}
      <dt>{t('renew.email')}</dt>
      <dd>{right.email || t('renew.email.none')}</dd>
      {#if right.wishes?.length}<dt>{t('renew.wishes')}</dt>
        <dd>
          {#each right.wishes as { label, difference }, at (at)}<div>
              {at + 1}. {label}
              {#if difference?.amount}<span class="dim">(<Exact text={signed(difference)} />)</span>{/if}
            </div>{/each}
        </dd>{/if}
      {#if code && standing !== 'draft'}<dt>{t('renew.code')}</dt>
        <dd><Exact text={code} /></dd>{/if}
    </dl>
    {#each right.unsold ?? [] as date (date.showtime)}
      <p class="note warn">{unsoldIn(date)} <a href="/admin/house/{date.showtime}">{t('renew.unsold.open')}</a></p>
    {/each}
    {#if right.former_price && standing === 'open'}
      <p class="note"><Filled text={t('renew.dearer')} price={money(right.former_price)} /></p>
    {/if}
    {#if right.awaits_restore}<p class="note warn">{t('renew.awaits_restore')}</p>
    {:else if right.untold}
      <div class="note warn">
        <p>{whyUntold(right)} {t('renew.untold.ways')}</p>
        {#if may('sell')}
          <div class="row">
            <button class="button" type="button" onclick={() => (asks = 'told')}>{t('renew.ask.told')}</button>
            {#if right.has_postal_address}<a class="button" href="/admin/post">{t('nav.post')}</a>{/if}
            {#if right.customer}
              <a class="button" href="/admin/customer/{right.customer}">{t('renew.untold.address')}</a>
            {/if}
          </div>
        {/if}
      </div>
    {:else if right.overdue}<p class="note warn">{t('renew.overdue')}</p>
    {:else if right.uninvoiced}<p class="note warn">{t('renew.uninvoiced')}</p>
    {:else if right.cancelling}<p class="note warn">{t('renew.cancelling')}</p>
    {:else if right.continues && standing === 'open'}<p class="note">{t('renew.continues')}</p>
    {:else if standing === 'draft'}<p class="note">{t('renew.draft')}</p>{/if}
    {#if work.problem}<Refusal problem={work.problem} />{/if}
    {#if may('sell')}
      <div class="row">
        {#if can.hold}<a class="button main" href={deskLink(right)}>{t('renew.keep_and_pay')}</a>{/if}
        {#if can.move && hasPlan}<button class="button" type="button" onclick={() => (asks = 'wishes')}>
            {t('renew.ask.move')}
          </button>{/if}
        {#each questions as question (question)}<button class="button" type="button" onclick={() => (asks = question)}>
            {t(`renew.ask.${question}`)}
          </button>{/each}
        {#if canReseat}<button class="button" type="button" onclick={() => (asks = 'seats')}>
            {t('renew.reseat')}
          </button>{/if}
        {#if canChangeTickets}<button class="button" type="button" onclick={() => (asks = 'tickets')}>
            {t('renew.tickets')}
          </button>{/if}
      </div>
    {/if}
    <div class="row more">
      {#if code && standing !== 'draft'}<button
          class="button quiet"
          type="button"
          onclick={async () => (said = (await copy(link)) ? t('renew.link.copied') : link)}
        >
          {t('renew.link')}
        </button>{/if}
      {#if may('sell') && code && standing !== 'draft'}
        <ReplaceLinkButton of="right" id={right.id} email={right.email} ondone={() => work.do(read)} />
      {/if}
      {#if may('sell') && standing === 'open'}<button
          class="button quiet"
          type="button"
          onclick={() => work.do(() => saveLetters(right.package, right.name, `?right=${right.id}`))}
        >
          {t('renew.letter')}
        </button>{/if}
      {#if may('sell') && right.customer}<a class="button quiet" href="/admin/customer/{right.customer}">
          {t('renew.customer')}
        </a>{/if}
      {#if right.order}<a class="button quiet" href="/admin/order/{right.order.id}">
          {t('renew.order')}
        </a>{/if}
      <button class="button push" type="button" onclick={() => sheet.close()}>{t('renew.close')}</button>
    </div>
    <p role="status" class={{ vh: !said }}>{said}</p>
  </div>
</dialog>
{#if asks === 'seats'}<SeatRightReseatDialog {right} {renewal} ondone={changed} onno={back} />
{:else if asks === 'tickets'}<SeatRightTicketsDialog
    {right}
    {renewal}
    prices={live.subscription?.prices ?? []}
    ondone={changed}
    onno={back}
  />
{:else if asks === 'wishes'}{#if live.house}<SeatWishEditDialog
      {right}
      house={live.house}
      ondone={changed}
      onno={back}
    />{/if}
{:else if asks}
  {const question = $derived(asks)}
  <ActionDialog
    title={t(`renew.sure.${question}`, { name: right.name })}
    does={t(`renew.do.${question}`)}
    grave={question === 'end' || question === 'leave'}
    run={(headers) => confirm(question, headers)}
    onno={back}
  >
    <p>
      <strong><Exact text={[seatsOf(right), right.price && money(right.price)].filter(Boolean).join(' · ')} /></strong>
    </p>
    {#if question === 'told' && right.answer_by_if_told}
      <p>
        {#if right.phone}<Filled text={t('renew.untold.phone')} phone={right.phone} />{/if}
        <Filled text={t('renew.sure.told.by')} when={deadline(right.answer_by_if_told, live.zone)} />
      </p>
    {/if}
    <p>
      {t(`renew.sure.${question}.more`)}
      {#if question === 'bring_back'}{t(right.email ? 'renew.offer.email' : 'renew.offer.letter', {
          days: renewal.offer_days ?? 0,
        })}{/if}
    </p>
  </ActionDialog>
{/if}

<style>
  dialog {
    inline-size: min(36rem, 100vw - 2 * var(--s4));
    overflow-wrap: anywhere;
  }
  h2,
  dd {
    margin: 0;
  }
  h2:focus {
    outline: none;
  }
  .more {
    padding-block-start: var(--s3);
    border-block-start: 1px solid var(--hair);
  }
</style>
