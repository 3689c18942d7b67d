<!-- Asking for other seats: a ranked list of price bands, sections and exact seats. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { store, stored, visit } from '$lib/api/storage';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import type { House } from '$domain/seat-map/house';
  import { deadline } from '$shop/subscriptions/subscription-text';
  import type { Right, Wish } from './seat-right-api';
  import SeatWishPickDialog from './SeatWishPickDialog.svelte';
  import type { Renewal } from './renewal.svelte';
  import { bare, choicesIn, describeWish, keyOf, WISHES_MAX } from './wishes';
  import SeatWishList from './SeatWishList.svelte';
  import { t } from 'texts:renewal';

  let { renewal, right, house }: { renewal: Renewal; right: Right; house: House } = $props();
  const draft = untrack(() => `usher.wishes.${right.id}`);
  let wishes: Wish[] = $state.raw(untrack(() => stored(draft, right.wishes ?? [], visit)));
  let section = $state('');
  let isPicking = $state(false);
  let isEmpty = $state(false);
  let said = $state('');
  let list: HTMLElement | undefined = $state();
  const sections = $derived(house.sections.filter(({ id }) => choicesIn(house, right, id).length));
  const isNew = (wish: Wish) => !wishes.some((one) => keyOf(one) === keyOf(wish));
  const choices = $derived(choicesIn(house, right, section).filter(isNew));
  const nameOf = (wish: Wish) => describeWish(house, right, wish).name;

  /** The button that was pressed may be gone, so the focus goes to the list. */
  async function change(to: Wish[], message: string): Promise<void> {
    [wishes, said, isEmpty] = [to, message, false];
    store(draft, to, visit);
    await tick();
    list?.focus();
  }
  function add(wish: Wish): void {
    isPicking = false;
    const to = isNew(wish) ? [...wishes, wish] : wishes;
    void change(to, t('renew.wish.placed', { name: nameOf(wish), nth: to.map(keyOf).indexOf(keyOf(wish)) + 1 }));
  }
  async function moveUp(nth: number, name: string, button: HTMLElement): Promise<void> {
    const to = [...wishes];
    to.splice(nth - 1, 0, ...to.splice(nth, 1));
    await change(to, t('renew.wish.placed', { name, nth }));
    if (button.isConnected) button.focus();
  }
  const remove = (nth: number, name: string) =>
    change(
      wishes.filter((wish) => wish !== wishes[nth]),
      t('renew.wish.removed', { name }),
    );
  async function send(): Promise<void> {
    isEmpty = !wishes.length;
    if (!isEmpty && (await renewal.answer({ decision: 'move', wishes: wishes.map(bare) }))) visit.set(draft);
  }
</script>

<p class="small">
  <Filled
    text={t(right.on_hold ? 'renew.move.more.undated' : 'renew.move.more', { n: WISHES_MAX })}
    when={deadline(right.swaps_until, renewal.zone)}
  />
</p>
<div class="ranked" role="group" aria-label={t('renew.wishes')} tabindex="-1" bind:this={list}>
  {#if wishes.length}
    <SeatWishList {house} {right} {wishes}>
      {#snippet tools(nth, name)}
        {#if nth}
          <button
            class="round"
            type="button"
            aria-label={t('renew.wish.up', { name })}
            onclick={({ currentTarget }) => moveUp(nth, name, currentTarget)}
          >
            <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M12 19V5m-6 6 6-6 6 6" /></svg>
          </button>
        {/if}
        <button class="round" type="button" aria-label="{t('remove')}: {name}" onclick={() => remove(nth, name)}>
          <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M6 6l12 12M18 6 6 18" /></svg>
        </button>
      {/snippet}
    </SeatWishList>
  {:else}<p class="small dim none">{t('renew.wishes.none')}</p>{/if}
</div>
{#if wishes.length < WISHES_MAX}
  <fieldset class="field">
    <legend>{t('renew.wish.add')}</legend>
    <div class="adding">
      {#if house.sections.length > 1 && sections.length}
        <select aria-label={t('section')} bind:value={section}>
          <option value="">{t('renew.wish.anywhere')}</option>
          {#each sections as { id, name } (id)}<option value={id}>{name}</option>{/each}
        </select>
      {/if}
      {#each choices as wish (keyOf(wish))}
        {const { name, price } = $derived(describeWish(house, right, wish))}
        {@render choice(name, price, () => add(wish))}
      {/each}
      {@render choice(t('renew.pick', { n: right.seats.length }), t('renew.pick.short'), () => (isPicking = true))}
    </div>
  </fieldset>
{/if}
<p class="note good small">{t('renew.move.safe', { n: right.seats.length })}</p>
{#if isEmpty}<p class="note bad small" role="alert">{t('renew.wishes.missing')}</p>{/if}
<button class="button main wide" type="button" disabled={renewal.isBusy} onclick={send}>{t('renew.move.do')}</button>
<p class="small dim">{t('renew.move.order')}</p>
<p class="vh" role="status">{said}</p>
{#if isPicking}<SeatWishPickDialog {house} {right} onpick={add} onclose={() => (isPicking = false)} />{/if}

{#snippet choice(name: string, more: string, onclick: () => void)}
  <button class="choice small" type="button" {onclick}>
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M12 5v14M5 12h14" /></svg>
    <span><b>{name}</b> <small class="dim"><Exact text={more} /></small></span>
  </button>
{/snippet}

<style>
  .ranked {
    outline: none;
  }
  .round {
    background: none;
  }
  .none {
    padding: var(--s3);
    border: 1.5px dashed var(--line);
    border-radius: var(--r-control);
  }
  .adding {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
  }
  .choice {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: var(--s2) var(--s3);
    border: 0;
    border-radius: var(--r-control);
    background: var(--tint);
    line-height: 1.3;
    text-align: start;
    cursor: pointer;
  }
  .choice:hover {
    background: var(--tint-strong);
  }
  .choice b {
    font-weight: 600;
  }
  small {
    display: block;
    font-size: var(--t-xs);
  }
</style>
