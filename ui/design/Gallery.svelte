<!-- Every part that pages share, in every state, on one page: to be looked at in either light, narrow, large and in forced colours. -->
<script lang="ts">
  import Confirm from '$admin/kit/Confirm.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import DataTable from '$admin/kit/DataTable.svelte';
  import Field from '$admin/kit/Field.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import Choices from '$lib/components/Choices.svelte';
  import Combobox from '$lib/components/Combobox.svelte';
  import Month from '$shop/showtimes/Month.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Questions from '$domain/orders/Questions.svelte';
  import { type Answers, fieldsOf } from '$domain/orders/questions';
  import Receipt from '$domain/orders/Receipt.svelte';
  import BookingRow from '$shop/my-tickets/BookingRow.svelte';
  import SeatList from '$domain/seat-map/SeatList.svelte';
  import SeatMap from '$domain/seat-map/SeatMap.svelte';
  import Ticket from '$shop/showtimes/Ticket.svelte';
  import Ask from '$shop/waitlist/Ask.svelte';
  import Offer from '$shop/waitlist/Offer.svelte';
  import Options from '$shop/waitlist/Options.svelte';
  import { empty } from '$shop/waitlist/wishes';
  import { Skew } from '$lib/api/clock';
  import { Work } from '$lib/components/work.svelte';
  import { CHOSEN, offered, places, questions, receipt, show, showtimes, smallHouse } from './samples';

  const COLOURS = ['ground', 'soft', 'card', 'hall', 'ink', 'ink-2', 'line', 'hair', 'paper', 'accent', 'accent-ink', 'accent-soft', 'ok', 'ok-soft', 'warn', 'warn-soft', 'bad', 'bad-soft', 'focus', 'sold', 'tier-0', 'tier-1', 'tier-2', 'tier-3', 'tier-4'];
  const SIZES = ['t-xs', 't-s', 't-m', 't-l', 't-xl', 't-2xl'];
  const SPACES = ['s1', 's2', 's3', 's4', 's5', 's6', 's7', 's8'];
  const house = smallHouse();
  const mine = new Set(CHOSEN);
  const fields = fieldsOf('evt', questions, []);
  let answers: Answers = $state({});
  let asks = $state(false);
  let acts = $state(false);
  let sought = $state('');
  const HALLS = [{ id: 'main', name: 'Main house', seats: 640 }, { id: 'studio', name: 'Studio', seats: 90 }];
  const halls = new Query(() => sought, async (text) => HALLS.filter(({ name }) => name.includes(text)), { waitMs: 250 });
  let declines = $state(false);
  let wishes = $state(empty());
  const nothing = () => undefined;
</script>

<header class="top"><div class="wrap"><span class="brand">Usher</span><nav aria-label="Parts"><a href="#words">Words</a><a href="#tickets">Tickets</a><a href="#seats">Seats</a></nav></div></header>
<main><div class="wrap stack">
  <h1>The parts of the pages</h1>
  <p class="say">What several pages share, in all its states.</p>

  <h2 class="rule">Colours</h2>
  <ul class="plain swatches">{#each COLOURS as name (name)}<li><i style:background="var(--{name})"></i>{name}</li>{/each}</ul>

  <h2 class="rule">Sizes</h2>
  {#each SIZES as name (name)}<p class="size" style:font-size="var(--{name})">{name}</p>{/each}
  <ul class="plain row spaces">{#each SPACES as name (name)}<li><i style:inline-size="var(--{name})"></i>{name}</li>{/each}</ul>

  <h2 class="rule" id="words">Words</h2>
  <h3>A heading of the third kind</h3>
  <p>A paragraph with <a href="#words">a link</a>, <strong>strong words</strong> and what was <mark>found</mark>. Its lines are never longer than is read with ease, however wide the window may be.</p>
  <p class="small dim">Small and dim: what is good to know and may be skipped.</p>
  <p class="row"><span class="tag">a tag</span><span class="tag ok">paid</span><span class="tag warn">not paid yet</span></p>

  <h2 class="rule">What can be pressed</h2>
  <p class="row"><button class="button main" type="button">The one thing to do</button><button class="button" type="button">Another</button><button class="button small" type="button">Small</button><button class="button quiet" type="button">Quiet</button><button class="button main" type="button" disabled>Not now</button></p>
  <p class="chips"><button class="chip" type="button" aria-pressed="true">Theatre <span class="dim num">12</span></button><button class="chip" type="button" aria-pressed="false">Music <span class="dim num">8</span></button></p>
  <p><span class="stepper" role="group" aria-label="How many"><button type="button" aria-label="Fewer" disabled>−</button><output>1</output><button type="button" aria-label="More">+</button></span></p>
  <p class="row"><Choices /></p>
  <p><button class="button" type="button" data-asks onclick={() => (asks = true)}>Ask first</button></p>
  {#if asks}<Confirm title="Refund 2 tickets?" does="Refund €190.00" onyes={() => (asks = false)} onno={() => (asks = false)}><p>The seats are on sale again at once.</p></Confirm>{/if}

  <h2 class="rule">What is filled in</h2>
  <Combobox value="" onsearch={nothing} onpick={nothing} />
  <div class="filters">
    <label class="field"><span>E-mail</span><input value="ada@example.org" /><span class="hint">Tickets go there.</span></label>
    <div class="field"><label for="name">Name</label><input id="name" aria-invalid="true" aria-describedby="name-wrong" /><span class="wrong" id="name-wrong">Who is the order for?</span></div>
    <label class="field"><span>City</span><select><option>Vienna</option></select></label>
  </div>
  <label class="check"><input type="checkbox" checked /> Remember me on this device</label>
  <Questions {fields} bind:answers wrong={{ [fields[0]?.key ?? '']: 'Please choose.' }} />

  <h2 class="rule">What is said</h2>
  <div class="note"><h2>Plain</h2><p>Something to know.</p></div>
  <div class="note good"><h2>Good</h2><p>It is done.</p></div>
  <div class="note warn"><h2>Soon</h2><p>Your seats are kept for another minute.</p></div>
  <ProblemBox problem={{ code: 'no-majority', status: 503, request_id: '9e85745d5722e922' }} retry={nothing} />
  <Refusal problem={{ code: 'forbidden', status: 403, detail: 'Selling needs the role of box office.' }} />

  <h2 class="rule" id="kit">The kit for staff pages</h2>
  <Field label="Hall" hint="The table follows what you type." optional bind:value={sought} />
  <Loaded of={halls}>
    {#snippet children(rows)}
      <DataTable columns={['Hall', { name: 'Seats', class: 'n' }]} {rows} empty="No hall has this name.">
        {#snippet row(hall)}<tr><th scope="row">{hall.name}</th><td class="n">{hall.seats}</td></tr>{/snippet}
      </DataTable>
    {/snippet}
  </Loaded>
  <p><button class="button" type="button" onclick={() => (acts = true)}>Send a request that fails</button></p>
  {#if acts}<ActionDialog title="Close the studio?" does="Close" run={() => Promise.reject(new Error('No answer.'))} onno={() => (acts = false)}><p>Pressing again sends the same idempotency key.</p></ActionDialog>{/if}

  <h2 class="rule" id="tickets">Tickets</h2>
  <div class="on paper"><Ticket><h3>The ticket</h3><p>On the paper of its event.</p>{#snippet stub()}<strong>Sold out</strong>{/snippet}</Ticket></div>
  {#each showtimes.slice(0, 2) as one, n (n)}<BookingRow booking={{ key: `${n}`, order: `${n}`, reference: 'K7TM-4QXP', tickets: 2, href: `#order-${n}`, title: show.event.title, startsAt: one.starts_at, zone: 'Europe/Vienna' }} />{/each}
  <div class="split">
    <div class="slip"><Receipt {places} {receipt} total={receipt.total} /></div>
    <p>Kept for you <span class="timer soon">0:42</span></p>
  </div>
  <Month {showtimes} onmonth={() => undefined} />

  <h2 class="rule" id="waitlist">The waitlist</h2>
  <div class="on"><Options showtime={show.showtime} bind:form={wishes} /></div>
  <p><button class="button" type="button" onclick={() => (declines = true)}>Ask whether to leave</button></p>
  {#if declines}<Ask title="Leave the waitlist?" more="You’ll lose your place." does="Leave" not="Stay" onyes={() => (declines = false)} onno={() => (declines = false)} />{/if}

  <h2 class="rule" id="seats">Seats</h2>
  <div class="legend chips">{#each house.tiers as tier, t (tier.id)}<button type="button" class="chip" aria-pressed="false"><span class="swatch" data-tier={t}></span>{tier.name}</button>{/each}</div>
  <div class="hall"><SeatMap {house} {mine} shows={() => true} status="live" ontoggle={nothing} onsection={nothing} /></div>
  <SeatList {house} section={0} {mine} shows={() => true} version={0} ontoggle={nothing} onfocus={nothing} onsection={nothing} ontell={nothing} />
</div>
<Offer entry={offered.entry} hold={offered.hold} {show} skew={new Skew()} work={new Work()} ondecline={nothing} onover={nothing} />
</main>

<style>
  .on { max-inline-size: 30rem; padding: var(--s5); }
  .swatches { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 120px), 1fr)); gap: var(--s2); font-size: 0.9rem; }
  .size { margin: 0; font-family: var(--display); }
  .spaces li { display: grid; gap: var(--s1); font-size: var(--t-xs); }
  .spaces i { block-size: 1rem; background: var(--ink); }
  .hall { block-size: 24rem; }
  .swatches i { display: block; block-size: 40px; border: 1px solid var(--hair); border-radius: 2px; forced-color-adjust: none; }
</style>
