<!-- On the seat page: who can book when and how to get in, and afterwards what the visitor's membership gives. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import { dayAndTime, money } from '$lib/i18n/format';
  import { applyPromoCode } from '$shop/seat-picker/requests';
  import type { Selection } from '$shop/seat-picker/selection.svelte';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { presaleOfCode } from '$domain/memberships/membership-api';
  import { hasJoinedFor } from '$domain/memberships/joined.svelte';
  import { hasBegun, presalesOf } from '$domain/memberships/presale-rules';
  import { saleText, wayOf, wayTo } from '$domain/showtimes/sale-status';
  import type { SeatAccess } from './seat-page-parts';
  import PresaleTimetable from './PresaleTimetable.svelte';
  import PresaleAccessOptions from './PresaleAccessOptions.svelte';
  import { t } from 'texts:members';

  let { selection, access }: { selection: Selection; access: SeatAccess } = $props();
  const { showtime, hold, season } = $derived(selection);
  const zone = $derived(showtime.zone ?? 'UTC');
  const presales = $derived(wayTo(showtime, now()) === 'later' ? presalesOf(showtime, now()) : []);
  const isWaiting = $derived(presales.length > 0 && !selection.isEarly);
  const joining = $derived(access.schemes.find(({ id }) => id === access.chosen.joining));
  const isJoined = $derived(hasJoinedFor(presales, access.schemes));
  const isForOthers = $derived(selection.status === 'members_only' || selection.status === 'holders_only');
  const groups = $derived(showtime.only_for ?? []);
  let dialog: HTMLDialogElement | undefined = $state();

  function showChanges(): void {
    if (!season) selection.house.offer(access.tiers);
    selection.typesChanged();
    dialog?.close();
    if (wayOf(selection.status) === 'seats' && !selection.lines.length) selection.atPlan = false;
  }

  async function join(scheme: string): Promise<void> {
    access.choose({ joining: scheme });
    await access.loadBenefits();
    showChanges();
  }

  async function useCode(code: string): Promise<boolean> {
    // A subscription's code is only checked with its hold.
    const codeFrom = season ? presales.find(({ voucher }) => voucher)?.from : await presaleOfCode(showtime.id, code);
    if (!codeFrom) return false;
    [selection.voucher, selection.refusal] = [code, undefined];
    if (!season) await applyPromoCode(selection);
    access.choose({ code, codeFrom });
    showChanges();
    return true;
  }
</script>

{#if isForOthers}
  <div class="note warn" data-members-only>
    <h2>{saleText(showtime, selection.status)}</h2>
    {#if groups.length}<p>{t('members.holders.each')}</p>{/if}
    <button class="button main small" type="button" onclick={() => dialog?.showModal()}>
      {t(groups.some((group) => group.package) ? 'members.holders.ways' : 'members.only.ways')}
    </button>
  </div>
{:else if isWaiting}
  <div class="note warn" data-presale>
    <h2>
      {#if access.from}<Filled text={t('members.presale.yours')} when={dayAndTime(access.from, zone)} />
      {:else}{t(hasBegun(presales[0]?.from, now()) ? 'members.presale.open' : 'members.presale.title')}{/if}
    </h2>
    <PresaleTimetable sale={showtime} {zone} />
    {#if access.from !== presales[0]?.from}
      {#if isJoined}<p>{t('members.joined')}</p>{/if}
      <button class="button main small" type="button" onclick={() => dialog?.showModal()}>
        {t(isJoined ? 'members.link.send' : 'members.presale.ways')}
      </button>
    {/if}
  </div>
{:else if joining}
  <p class="own" data-joining>
    <Filled
      text={t('members.presale.joining', { name: inLanguage(joining.name) })}
      price={money(joining.price, true)}
    />
    {#if presales.length && !hold}
      <button class="button quiet small" type="button" onclick={() => join('')}>
        {t('members.presale.joining.undo')}
      </button>
    {/if}
  </p>
{:else if season && presales.length && access.chosen.code}
  <p class="own">
    {t('members.presale.in')}
    <button class="button quiet small" type="button" onclick={() => dialog?.showModal()}>
      {t('members.presale.code.change')}
    </button>
  </p>
{/if}
{#if !isWaiting}
  {#if access.holderTickets}
    <p class="own">{t('members.holders.left', { n: access.holderTickets })}</p>
  {:else if access.holderTickets === 0}
    <div class="note good">
      <p>{t('members.holders.none')}</p>
      <a class="button small" href="/find">{t('nav.find')}</a>
    </div>
  {/if}
  {#each access.memberships as one, nth (nth)}
    {const values = $derived({ name: inLanguage(one.name), n: one.tickets_left })}
    {#if typeof one.visits_left === 'number'}
      <p class="own" data-visits>{t('members.visits.here', { ...values, n: one.visits_left })}</p>
    {/if}
    {#if (one.discount || one.ticket_types.length) && one.tickets_left < (one.visits_left ?? Infinity)}
      <p class="own" data-allowance>
        {#if one.tickets_left}{t('members.presale.left', values)}
        {:else}
          {#await access.findOtherMember() then other}
            {other ? t('members.presale.left.other', { ...values, other }) : t('members.presale.left.none', values)}
          {/await}
        {/if}
      </p>
    {/if}
    {#if one.free_companion}<p class="own">{t('members.presale.companion', values)}</p>{/if}
  {/each}
{/if}
{#if presales.length || isForOthers}
  <dialog class="sheet" bind:this={dialog} aria-labelledby="presale-title">
    <div class="stack">
      <div class="row head">
        <h2 id="presale-title">
          {presales.length ? t('members.presale.title') : saleText(showtime, selection.status)}
        </h2>
        <button class="button quiet small" type="button" onclick={() => dialog?.close()}>
          {t('members.presale.close')}
        </button>
      </div>
      <PresaleAccessOptions
        onlyFor={[...(showtime.sale.schemes ?? []), ...groups.flatMap(({ scheme }) => scheme ?? [])]}
        packages={groups.filter((group) => group.package)}
        sale={showtime}
        schemes={access.schemes}
        onjoin={join}
        oncode={useCode}
      />
    </div>
  </dialog>
{/if}

<style>
  .own {
    margin-block: 0 var(--s1);
    font-size: var(--t-xs);
  }
  .note button {
    margin-block-start: var(--s2);
  }
  .head {
    justify-content: space-between;
  }
</style>
