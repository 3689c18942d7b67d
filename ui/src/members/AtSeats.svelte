<!-- On the seat page: who can book when and how to get in, and afterwards what the visitor's membership gives. -->
<script lang="ts">
  import { now } from '../api/now.svelte';
  import { dayAndTime, money } from '../i18n/format';
  import { applyPromoCode } from '../pages/seats/requests';
  import type { Selection } from '../pages/seats/selection.svelte';
  import { inLanguage } from '../parts/brand.svelte';
  import Filled from '../parts/Filled.svelte';
  import { presaleOfCode } from './api';
  import { hasJoinedFor } from './joined.svelte';
  import { hasBegun, presalesOf } from './rules';
  import type { SeatAccess } from './seats';
  import Timetable from './Timetable.svelte';
  import Ways from './Ways.svelte';
  import { tell } from './words';

  let { selection, access }: { selection: Selection; access: SeatAccess } = $props();
  const { showtime, hold, season } = $derived(selection);
  const zone = $derived(showtime.zone ?? 'UTC');
  const presales = $derived(showtime.state === 'on_sale' ? presalesOf(showtime, now()) : []);
  const isWaiting = $derived(presales.length > 0 && !selection.isEarly);
  const joining = $derived(access.schemes.find(({ id }) => id === access.chosen.joining));
  const isJoined = $derived(hasJoinedFor(presales, access.schemes));
  let dialog: HTMLDialogElement | undefined = $state();

  function showChanges(): void {
    if (!season) selection.house.offer(access.tiers);
    selection.typesChanged();
    dialog?.close();
    if (selection.isEarly && !selection.lines.length) selection.atPlan = false;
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

{#if isWaiting}
  <div class="note warn" data-presale>
    <h2>
      {#if access.from}<Filled text={tell('presale.yours')} when={dayAndTime(access.from, zone)} />
      {:else}{tell(hasBegun(presales[0]?.from, now()) ? 'presale.open' : 'presale.title')}{/if}
    </h2>
    <Timetable sale={showtime} {zone} />
    {#if access.from !== presales[0]?.from}
      {#if isJoined}<p>{tell('joined')}</p>{/if}
      <button class="button main small" type="button" onclick={() => dialog?.showModal()}>
        {tell(isJoined ? 'link.send' : 'presale.ways')}
      </button>
    {/if}
  </div>
{:else if joining}
  <p class="own" data-joining>
    <Filled text={tell('presale.joining', { name: inLanguage(joining.name) })} price={money(joining.price, true)} />
    {#if presales.length && !hold}
      <button class="button quiet small" type="button" onclick={() => join('')}>{tell('presale.joining.undo')}</button>
    {/if}
  </p>
{:else if season && presales.length && access.chosen.code}
  <p class="own">
    {tell('presale.in')}
    <button class="button quiet small" type="button" onclick={() => dialog?.showModal()}>
      {tell('presale.code.change')}
    </button>
  </p>
{/if}
{#if !isWaiting}
  {#each access.memberships as one (one.scheme)}
    {@const values = { name: inLanguage(one.name), n: one.tickets_left }}
    {#if one.discount || one.ticket_types.length}
      <p class="own" data-allowance>
        {#if one.tickets_left}{tell('presale.left', values)}
        {:else}
          {#await access.findOtherMember() then other}
            {other ? tell('presale.left.other', { ...values, other }) : tell('presale.left.none', values)}
          {/await}
        {/if}
      </p>
    {/if}
    {#if one.free_companion}<p class="own">{tell('presale.companion', values)}</p>{/if}
  {/each}
{/if}
{#if presales.length}
  <dialog class="sheet" bind:this={dialog} aria-labelledby="presale-title">
    <div class="stack">
      <div class="row head">
        <h2 id="presale-title">{tell('presale.title')}</h2>
        <button class="button quiet small" type="button" onclick={() => dialog?.close()}>
          {tell('presale.close')}
        </button>
      </div>
      <Ways sale={showtime} schemes={access.schemes} onjoin={join} oncode={useCode} />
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
