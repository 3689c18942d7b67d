<!-- Find or do: pages by their names, dates by their shows, orders by who bought or by number. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { dayKey, dayShort, time } from '$lib/i18n/format';
  import { go } from '$lib/navigation/router.svelte';
  import { contactLine, customerName, findCustomers } from '$admin/shared/customers/customer';
  import { today } from '$admin/kit/time/days';
  import { has } from '$admin/kit/fold';
  import { holdersLike, nameOf } from '$admin/selling/orders/owners';
  import { type Listed, programme } from '$admin/shared/showtimes/programme';
  import { may, organization, viewer } from '$admin/shared/session/session.svelte';
  import { settingsFor } from '$admin/shared/navigation/setting-list';
  import { readSubscriptions, spanOf } from '$admin/shared/subscriptions/subscription';
  import { tell as tellStaff } from 'texts:admin';
  import { entriesFor, tabsOf } from '$admin/shared/navigation/menu';
  import { hrefOf } from '$admin/shared/navigation/places';
  import { type Key as FrameKey, tell } from 'texts:admin-frame';

  type Hit = { href: string; name: string; more: string; also?: string };
  let { onclose }: { onclose: () => void } = $props();
  /** Hits of a kind. */
  const MOST = 6;
  /** Dates to come that are looked through. */
  const DATES = 500;
  /** Orders are asked for once somebody stops typing for so long. */
  const PAUSE_MS = 200;

  let sheet: HTMLDialogElement | undefined = $state();
  let words = $state('');
  let at = $state(0);
  let dates: Listed[] = $state.raw([]);
  let subscriptions: Hit[] = $state.raw([]);
  let orders: Hit[] = $state.raw([]);
  let customers: Hit[] = $state.raw([]);
  onMount(() => {
    sheet?.showModal();
    if (organization()) void programme(DATES).then((all) => (dates = all), () => undefined);
    if (may('orders')) void readSubscriptions().then((all) => (subscriptions = all.map(({ id, name, dates }) => ({ href: `/admin/subscription/${id}`, name, more: spanOf(dates) }))), () => undefined);
  });

  const fits = (text: string) => has(text, words);
  const withAll = { ...viewer(), uses: undefined };
  const pages: Hit[] = entriesFor(withAll).flatMap((entry) => (tabsOf(entry, withAll) ?? [entry]).map(({ address, label }) => ({ href: hrefOf(address), name: tellStaff(label), more: label === entry.label ? '' : tellStaff(entry.label), also: address === 'programme' || address === 'subscriptions' || address === 'post' || address === 'memberships' || address === 'funds' ? tell(`palette.also.${address}`) : address ? '' : tell('palette.also.today') })));
  const settings: Hit[] = settingsFor(viewer()).flatMap((setting) =>
    setting.pages.map(({ href, title, also }) => ({ href, name: title, more: tellStaff('nav.settings'), also: `${also} ${setting.title}` })),
  );
  /** The sheets of the next day on which anything plays. */
  const sheets = $derived.by((): Hit[] => {
    const playing = words.trim() && may('sell') ? dates.filter(({ state, timed_entry }) => !timed_entry && (state === 'on_sale' || state === 'closed')) : [];
    const dayOf = ({ starts_at, zone }: Listed) => dayKey(starts_at, zone ?? 'UTC');
    const day = playing[0] && dayOf(playing[0]);
    return playing.filter((date) => dayOf(date) === day).map(({ id, title, starts_at: at, zone }) => ({ href: `/admin/front-of-house/${id}`, name: tellStaff('front_of_house'), more: `${title}, ${dayShort(at, zone ?? 'UTC')}, ${time(at, zone ?? 'UTC')}`, also: day === today() ? tell('palette.also.today') : '' }));
  });
  const places = [...pages, ...settings];
  const groups = $derived.by(() => {
    const shows = words.trim() ? dates.map(({ id, title, starts_at: at, zone }) => ({ href: `/admin/${may('orders') ? 'house' : 'door'}/${id}`, name: title, more: `${dayShort(at, zone ?? 'UTC')}, ${time(at, zone ?? 'UTC')}` })) : [];
    const seasons = words.trim() ? subscriptions.filter((hit) => fits(`${hit.name} ${hit.more} ${tell('palette.subscriptions')}`)).slice(0, MOST) : [];
    const found: [FrameKey, Hit[]][] = [['palette.pages', [...places.filter((hit) => fits(`${hit.name} ${hit.more} ${hit.also}`)), ...sheets.filter((hit) => fits(`${hit.name} ${hit.also}`))]], ['palette.dates', shows.filter((hit) => fits(`${hit.name} ${hit.more}`)).slice(0, MOST)], ['palette.subscriptions', seasons], ['palette.customers', customers], ['palette.orders', orders]];
    return found.filter(([, hits]) => hits.length);
  });
  const hits = $derived(groups.flatMap(([, of]) => of));

  $effect(() => {
    const who = words.trim();
    at = 0;
    orders = customers = [];
    if (/^ord_\w+$/.test(who)) return void (orders = [{ href: `/admin/order/${who}`, name: who, more: '' }]);
    if (who.length < 3 || !may('orders')) return;
    const timer = setTimeout(async () => {
      const finding = may('sell') ? findCustomers(who, MOST).catch(() => []) : [];
      const found = await given(client.GET('/api/v1/orders', { params: { query: { buyer: who, sort: 'newest', limit: MOST } } })).catch(() => undefined);
      // A booking reference leads straight to its order.
      const isReference = found?.items[0]?.booking_reference.replace('-', '') === who.toUpperCase().replace(/\W/g, '');
      const people = isReference ? [] : await finding;
      if (who === words.trim()) customers = people.map((one) => ({ href: `/admin/customer/${one.id}`, name: customerName(one), more: contactLine(one) }));
      if (found && who === words.trim()) orders = found.items.map((order) => ({ href: `/admin/order/${order.id}`, name: nameOf(order), more: [...holdersLike(order, who).slice(0, 2), order.booking_reference, order.buyer.email].filter((text) => text && text !== nameOf(order)).join(' · ') }));
    }, PAUSE_MS);
    return () => clearTimeout(timer);
  });
  function open(hit: Hit | undefined): void {
    if (!hit) return;
    sheet?.close();
    go(hit.href);
  }
  function key(event: KeyboardEvent): void {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) at = (at + step + hits.length) % Math.max(1, hits.length);
    else if (event.key === 'Enter') open(hits[at]);
    else return;
    event.preventDefault();
    document.getElementById(`hit-${at}`)?.scrollIntoView({ block: 'nearest' });
  }
</script>

<dialog class="palette" bind:this={sheet} {onclose} aria-label={tell('palette')}>
  <input type="search" role="combobox" autocomplete="off" aria-label={tell('palette.hint')} placeholder={tell('palette.hint')} aria-expanded="true" aria-controls="hits" aria-activedescendant={hits.length ? `hit-${at}` : undefined} bind:value={words} onkeydown={key} />
  <div id="hits" role="listbox" aria-label={tell('palette')} tabindex="-1">
    {#each groups as [name, of] (name)}
      <div role="group" aria-label={tell(name)}>
        <p class="small dim" aria-hidden="true">{tell(name)}</p>
        {#each of as hit (hit.href)}
          {@const index = hits.indexOf(hit)}
          <!-- svelte-ignore a11y_click_events_have_key_events: the field has the keys -->
          <div class="hit" role="option" id="hit-{index}" tabindex="-1" aria-selected={index === at} onclick={() => open(hit)}><span>{hit.name}</span><span class="small dim">{hit.more}</span></div>
        {/each}
      </div>
    {/each}
  </div>
  {#if !hits.length}<p class="none dim" role="status">{tell('palette.none')}</p>{/if}
  <p class="keys"><span><kbd>↑</kbd><kbd>↓</kbd> {tell('palette.move')}</span><span><kbd>↵</kbd> {tell('palette.open')}</span></p>
</dialog>

<style>
  .palette { inline-size: min(37.5rem, calc(100vw - 2rem)); max-block-size: 76vh; margin-block-start: 12vh; border: 1px solid var(--hair); border-radius: 6px; background: var(--raised); box-shadow: var(--float); }
  .palette::backdrop { background: light-dark(#1a191e59, #0009); }
  input { position: sticky; inset-block-start: 0; inline-size: 100%; border: 0; border-block-end: 1px solid var(--hair); background: var(--raised); padding: 0.875rem var(--s4); font-size: var(--t-l); outline: 0; }
  input::-webkit-search-cancel-button { display: none; }
  p { margin: 0; padding: var(--s3) var(--s4) 2px; }
  .hit { display: flex; align-items: center; justify-content: space-between; gap: var(--s3); min-block-size: max(2.25rem, var(--control)); padding-inline: var(--s4); cursor: pointer; }
  .hit[aria-selected='true'] { background: var(--accent-soft); box-shadow: inset 3px 0 var(--accent); }
  .none { padding: var(--s5) var(--s4); }
  .keys { padding: var(--s2) var(--s4); margin-block-start: var(--s2); border-block-start: 1px solid var(--hair); }
</style>
