<!-- Which date to sell for: the next ones, or any other by its title or day. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { minutes } from '$lib/api/clock';
  import { now } from '$lib/api/now.svelte';
  import { date, time } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import Chosen from '$admin/shared/customers/ChosenCustomerCard.svelte';
  import { startOf } from '$admin/kit/time/days';
  import { has } from '$admin/kit/fold';
  import Head from '$admin/shared/navigation/Head.svelte';
  import SellGift from '$admin/selling/gift-vouchers/Sell.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import TakeDonation from '$admin/selling/order-lines/TakeDonationButton.svelte';
  import { readSchemes } from '$admin/shared/subscriptions/read-memberships';
  import SellMembership from '$admin/shared/order-lines/SellMembershipButton.svelte';
  import { word as paying } from 'texts:admin-paying';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { isSoldAtDesk, readSubscriptions, type Subscription } from '$admin/shared/subscriptions/subscription';
  import { tell } from 'texts:admin';
  import { forCustomer } from './customer';
  import { nextDates } from './dates';
  import Items from './SaleShowtimeList.svelte';
  import { extendIfAttended, linesWith, saleItems, timeLeft } from '$admin/shared/desk/sale-items.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { word } from 'texts:admin-desk';

  const [PAGE, TYPING_MS] = [20, 200];
  let title = $state('');
  let from = $state('');
  let most = $state(PAGE);
  let search: HTMLElement | undefined = $state();
  const customer = $derived(new URLSearchParams(here.query).get('customer'));
  const left = $derived(now() ? timeLeft(saleItems()) : undefined);
  $effect(() => {
    if (left) extendIfAttended(saleItems());
  });
  let subscriptions: Subscription[] = $state.raw([]);
  const matching = $derived(subscriptions.filter(({ name }) => has(name, title)));
  // The performances wait for this, so that no row moves from under the pointer. They are sold even if it fails.
  const reading = readSubscriptions().then((all) => (subscriptions = all.filter(isSoldAtDesk)), () => undefined);
  const finding = new Query(() => ({ most, title, from: startOf(from) }), async ({ most, ...wanted }) => (await Promise.all([nextDates(most, wanted), reading]))[0], { waitMs: TYPING_MS });
  const { value: found, problem } = $derived(finding);

  // After the frame has put the focus on the heading. On a phone the keyboard would cover the list.
  $effect(() => {
    if (search && matchMedia('(pointer: fine)').matches) void tick().then(() => search?.focus());
  });

  async function openFirst(event: Event): Promise<void> {
    event.preventDefault();
    if (!finding.isCurrent) await finding.reload();
    const first = finding.current?.dates[0] ?? matching[0];
    if (first) go(`/admin/desk/${first.id}${forCustomer(customer)}`);
  }
  const schemes = readSchemes().catch(() => []);
</script>

<Head title={tell('nav.desk')} sub={word('desk.which')}>{#await schemes then schemes}<SellMembership {schemes} />{/await}<TakeDonation /><SellGift /><a class="button" href="/admin/till">{paying('tender.till')}</a></Head>
{#if customer}<div class="note sale"><Chosen id={customer} onremove={() => go(here.path, true)} /></div>{/if}
{#if saleItems().length}
  <section class="note sale">
    <h2>{word('desk.items')}</h2>
    <Items items={saleItems()} lines={linesWith(saleItems())} />
    <p class="small">{word('desk.items.next')} {#if left !== undefined}<strong><Filled text={word('desk.held')} time={minutes(left)} /></strong>{/if}</p>
  </section>
{/if}
{#if found}
  <form class="above" role="search" onsubmit={openFirst}>
    <label class="field"><span>{word('desk.event')}</span><input type="search" autocomplete="off" bind:this={search} bind:value={title} /></label>
    <label class="field"><span>{tell('audit.from')}</span><input type="date" max="9999-12-31" bind:value={from} /></label>
    <button class="button main" disabled={!found.dates.length && !matching.length}>{word('desk.first')}<kbd aria-hidden="true">↵</kbd></button>
  </form>
  {#each [false, true] as isPass (isPass)}
    {@const [all, label] = [matching.filter(({ pass }) => pass === isPass), isPass ? word('desk.passes') : tell('nav.packages')]}
    {#if all.length}<nav class="row subscriptions" aria-label={label}><strong>{label}</strong>{#each all as one (one.id)}<a class="button" href="/admin/desk/{one.id}{forCustomer(customer)}">{one.name}</a>{/each}</nav>{/if}
  {/each}
{/if}
{#if problem}<Refusal {problem} retry={() => location.reload()} />
{:else if !found}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{:else if found.dates.length}
  <div class="table-scroll" tabindex="-1">
    <table class="list-table cards">
      <thead><tr><th scope="col">{word('desk.event')}</th><th scope="col">{word('desk.date')}</th><th scope="col">{word('desk.venue')}</th><th scope="col" class="n">{word('desk.available')}</th></tr></thead>
      <tbody>
        {#each found.dates as one (one.id)}
          {@const zone = one.zone ?? 'UTC'}
          <tr data-date={one.id}><th scope="row" class="whole"><a href="/admin/desk/{one.id}{forCustomer(customer)}">{one.title}</a> {#if one.timed_entry}<span class="tag">{word('desk.slots')}</span>{/if} {#if one.state === 'closed'}<span class="tag">{tell('state.closed')}</span>{/if}</th>
            <td class="whole"><Exact text="{date(one.starts_at, zone, { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' })}, {time(one.starts_at, zone)}" /></td>
            <td class="dim">{one.venue_name}</td><td class="n">{word('desk.left', { n: one.places.free })}</td></tr>
        {/each}
      </tbody>
    </table>
  </div>
  {#if found.more}<p class="more"><button class="button" type="button" onclick={() => (most += PAGE)}>{say('more')}</button></p>{/if}
{:else}<div class="card empty"><h2>{word('desk.none')}</h2>{#if may('manage')}<a class="button" href="/admin/programme">{tell('nav.season')}</a>{/if}</div>{/if}

<style>
  .sale { max-inline-size: 40rem; }
  .subscriptions { margin-block-end: var(--gap); }
  .more { margin-block-start: var(--s4); }
</style>
