<!-- One performance or subscription in the basket: its tickets with their types, or what can be done once its seats are released. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { date, lastDay, list, money, time } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { paperColours } from '$lib/components/paper.svelte';
  import Poster from '$lib/components/Poster.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import WaitlistLink from '$shop/waitlist/WaitlistLink.svelte';
  import { renewalLink, seatsLink } from '$lib/navigation/router.svelte';
  import { leftText, readQuotas } from '$domain/seat-map/quotas';
  import { byNumber, inWords, rowsOf, seatNotes } from '$domain/showtimes/rows';
  import type { BasketContents, Line } from './contents.svelte';
  import { type HeldTicket, priceOf, ticketsTotal } from '$domain/basket/tickets';
  import { typePrice } from './type-price';
  import { t } from 'texts:basket';

  let { line, contents }: { line: Line; contents: BasketContents } = $props();
  const id = $props.id();
  /** A longer name has a line of its own, so that the type and the cross stay together. */
  const SHORT_MAX = 5;
  const { hold, title, season } = $derived(line);
  const { renewal } = $derived(line.item);
  const choosingLink = $derived(renewal ? renewalLink(renewal.code) : seatsLink(line.item.showtime));
  const tickets = $derived([...line.tickets].sort((a, b) => byNumber(a.label, b.label)));
  const { showtime, event, venue } = $derived(line.show);
  const zone = $derived(showtime.zone ?? 'UTC');
  const image = $derived(event.images?.[0]);
  const [light, dark, ink] = $derived(paperColours(image));
  const rows = $derived(rowsOf(hold.places.map((place) => place.label)));
  const orderFees = $derived(
    season ? 0 : tickets.reduce((rest, ticket) => rest - priceOf(ticket).amount, ticketsTotal(hold).amount),
  );
  const hasSteps = $derived(
    !season &&
      tickets.some((a) =>
        tickets.some((b) => a.tier === b.tier && a.ticket_type === b.ticket_type && a.price.amount < b.price.amount),
      ),
  );
  const kind = $derived(hold.places.length ? '' : '.tickets');
  let asking: { ticket: HeldTicket | undefined } | undefined = $state.raw();
  let element: HTMLElement | undefined = $state();

  let quotas: Map<string, number> | undefined = $state.raw();
  const hasQuotas = $derived(
    !season && showtime.prices.some((tier) => tier.ticket_types.some(({ left }) => typeof left === 'number')),
  );
  // Each change of the basket, even a refused one, may leave other counts.
  $effect(() => {
    if (hasQuotas && !contents.isChanging) void readQuotas(showtime.id).then((found) => (quotas = found));
  });

  const fullName = ({ label, seat }: HeldTicket) => (seat ? (inWords([label])[0] ?? label) : label);
  const withNotes = (ticket: HeldTicket) => fullName(ticket) + (seatNotes(ticket) && ` (${seatNotes(ticket)})`);
  /** `F7`, as long as the section is clear from the ticket's other half. */
  function shortName({ label, seat }: HeldTicket): string {
    const [place] = rowsOf([label]);
    if (!seat || !place?.row || rows.some(({ section }) => section !== place.section)) return label;
    return `${place.row}${/\d$/.test(place.row) ? '-' : ''}${place.seats[0]}`;
  }
  const typeName = ({ tier, ticket_type }: HeldTicket) =>
    showtime.price_tiers.find((one) => one.id === tier)?.ticket_types?.find((one) => one.id === ticket_type)?.name;

  async function setType(select: HTMLSelectElement, key: string): Promise<void> {
    await contents.setType(line, key, select.value);
    // After a refusal the field must show what is still held.
    if (!contents.isChanging) select.value = line.tickets.find((ticket) => ticket.key === key)?.ticket_type ?? '';
  }
  /** The button that was pressed is gone after most changes, so the focus moves to Undo or to the title. */
  async function thenFocus(change: Promise<boolean>): Promise<void> {
    if (!(await change)) return;
    await tick();
    (element?.querySelector<HTMLElement>('[data-undo]') ?? element?.querySelector('h2'))?.focus();
  }
  /** Removes one ticket, or else all. */
  function remove(ticket?: HeldTicket): void {
    asking = undefined;
    void thenFocus(ticket ? contents.removeTicket(line, ticket.key) : contents.remove(line));
  }
  function askOrRemove(ticket?: HeldTicket): void {
    if (line.isOffer) asking = { ticket };
    else remove(ticket);
  }
</script>

{#snippet undo(text: string, restore: () => Promise<boolean>)}
  <p class="row small">
    {#if line.isOffer}
      <span tabindex="-1" data-undo>{text}</span>
    {:else}
      <span id="{id}-removed">{text}</span>
      <button
        class="button quiet small"
        type="button"
        data-undo
        aria-describedby="{id}-removed"
        onclick={() => thenFocus(restore())}
      >
        {t('undo')}
      </button>
    {/if}
  </p>
{/snippet}

{#snippet refusal()}
  {#if season && line.problem?.showtime}<season.Refusal problem={line.problem} offer={season.offer} />
  {:else if line.problem}
    <ProblemBox problem={line.problem} />
    {#if line.problem.code === 'queue-required'}<p>
        <a class="button main" href="/q/{showtime.id}">{t('queue.join')}</a>
      </p>
    {:else if !line.isActive && !season && line.problem.status === 409}<WaitlistLink {showtime} />{/if}
  {/if}
{/snippet}

<article bind:this={element} aria-label={title} data-hold={hold.id}>
  {#if line.isRemoved && !line.problem}
    <div class="note">{@render undo(t('removed.show', { title }), () => contents.holdAgain(line))}</div>
  {:else}
    <div class="torn across">
      <div
        class="brief"
        style:--light={light || 'var(--soft)'}
        style:--dark={dark || 'var(--soft)'}
        style:--on-light={ink || 'var(--ink)'}
      >
        {#if image?.files?.length}<Poster
            image={{ ...image, alt: '' }}
            sizes="(min-width: 56rem) 8.5rem, 5.25rem"
            eager
          />{/if}
        <div>
          <h2 tabindex="-1">{title}</h2>
          <p class="small">
            <strong>
              {#if season}{season.dates}{:else}{date(showtime.starts_at, zone, {
                  weekday: 'short',
                  day: 'numeric',
                  month: 'long',
                })}, <Exact text={time(showtime.starts_at, zone)} />{lastDay(showtime)}{/if}
            </strong>
            {#if season}<br />{season.venues}{:else if venue}<br />{venue.name}{/if}
            {#if event.age_limit && !season}<br />{t('age', { n: event.age_limit })}{/if}
            {#each inWords((season?.seats ?? hold.places).map((place) => place.label)) as text (text)}<br /><Exact
                {text}
              />{/each}
          </p>
        </div>
      </div>
      <div class="stub">
        {#if line.isActive}
          {#if season}<season.Held {hold} dates={season.evenings} />{:else}<ul class="plain">
              {#each tickets as ticket (ticket.key)}
                {const price = $derived(priceOf(ticket))}
                <li data-ticket={ticket.key}>
                  <strong class={{ whole: shortName(ticket).length > SHORT_MAX }}>
                    <Exact text={shortName(ticket)} />
                  </strong>
                  {#if ticket.ticket_types}
                    <!-- The price comes first, so that a long name cannot push it out of sight. -->
                    <select
                      class="input"
                      aria-label={t('type.of', { seat: fullName(ticket) })}
                      value={ticket.ticket_type}
                      onchange={(changed) => setType(changed.currentTarget, ticket.key)}
                    >
                      {#each ticket.ticket_types as type (type.id)}
                        {const left = $derived(type.id === ticket.ticket_type ? undefined : quotas?.get(type.id))}
                        <option value={type.id} disabled={left === 0}>
                          {typePrice(hold, ticket, type)} · {left === undefined
                            ? inLanguage(type.name)
                            : `${inLanguage(type.name)} (${leftText(left)})`}
                        </option>
                      {/each}
                    </select>
                  {:else}
                    <span class="type">
                      {typeName(ticket) ? `${inLanguage(typeName(ticket) ?? '')} · ` : ''}<Exact
                        text={money(price, true)}
                      />
                    </span>
                  {/if}
                  <button
                    class="round"
                    type="button"
                    aria-label={t('remove.ticket', { seat: fullName(ticket) })}
                    onclick={() => askOrRemove(ticket)}
                  >
                    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M6 6l12 12M18 6 6 18" /></svg>
                  </button>
                  {#if ticket.member_benefit}<p class="small">{sayIf(`benefit.${ticket.member_benefit}`)}</p>{/if}
                  {#if seatNotes(ticket)}<p class="small">{seatNotes(ticket)}</p>{/if}
                </li>
              {/each}
            </ul>{/if}
          {#if line.removedTicket}
            {@render undo(t('removed.ticket', { seat: withNotes(line.removedTicket) }), () =>
              contents.restoreTicket(line),
            )}
          {/if}
          {#if line.lostExtras.length}
            <p class="note warn small" role="alert">{t('extras.lost', { names: list(line.lostExtras) })}</p>
          {/if}
          {#if hold.together === false && hold.places.length > 1}<p class="small">{t('seats.apart')}</p>{/if}
          {#if hasSteps}<p class="small">{t('basket.steps')}</p>{/if}
          {#if hold.voucher}<p class="small">{t('promo.included', { code: hold.voucher })}</p>{/if}
          {#if orderFees > 0}<p class="small dim">
              <Filled text={t('fees.order')} sum={money({ ...hold.total, amount: orderFees })} />
            </p>{/if}
          {@render refusal()}
          <div class="row">
            <a class="button quiet small" href={choosingLink}>
              {renewal ? t('back.renewal') : t(hold.places.length ? 'basket.change.seats' : 'change.tickets')}
            </a>
            <button
              class="button quiet small"
              type="button"
              aria-label={t('remove.show', { title })}
              onclick={() => askOrRemove()}
            >
              {t('remove.all')}
            </button>
          </div>
        {:else}
          <div role="alert" tabindex="-1" data-why>
            <h3>
              {t(renewal ? 'lapsed.renewal' : hold.state === 'expired' ? 'lapsed.expired' : `lapsed.released${kind}`)}
            </h3>
            <p class="small">
              {t(
                renewal
                  ? 'lapsed.renewal.more'
                  : hold.state === 'expired'
                    ? `lapsed.expired.more${kind}`
                    : 'lapsed.released.more',
              )}
            </p>
          </div>
          {@render refusal()}
          <div class="row ways-back">
            <button class="button main small" type="button" onclick={() => thenFocus(contents.holdAgain(line))}>
              {t(renewal ? 'lapsed.renewal.again' : `lapsed.same${kind}`)}
            </button>
            {#if hold.places.length && !renewal}
              <button class="button small" type="button" onclick={() => thenFocus(contents.holdAgain(line, true))}>
                {t('lapsed.similar')}
              </button>
            {/if}
            <a class="button quiet small" href={choosingLink}>{t(renewal ? 'back.renewal' : 'choose.again')}</a>
            <button
              class="button quiet small"
              type="button"
              aria-label={t('remove.show', { title })}
              onclick={() => contents.dismiss(line)}
            >
              {t('remove.all')}
            </button>
          </div>
        {/if}
      </div>
    </div>
  {/if}
</article>
{#if line.isOffer && line.isActive}
  {#await import('$shop/waitlist/Ask.svelte') then { default: Ask }}
    {#if asking}
      <Ask
        title={asking.ticket ? t('offered.remove', { seat: fullName(asking.ticket) }) : t('offered.remove.all')}
        more={t('offered.more')}
        does={t('remove')}
        not={t('offered.keep')}
        onyes={() => remove(asking?.ticket)}
        onno={() => (asking = undefined)}
      />
    {/if}
  {/await}
{/if}

<style>
  .torn > .brief {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s4);
    padding: var(--s4) var(--s4) var(--s5);
    background: light-dark(var(--light), var(--dark));
    color: light-dark(var(--on-light), #faf0ee);
  }
  .brief > div {
    flex: 1 1 9rem;
    min-inline-size: 0;
  }
  .brief :global(.poster) {
    inline-size: clamp(5.25rem, 7.5vw, 8.5rem);
    aspect-ratio: 4 / 5;
    object-fit: cover;
    border-radius: var(--r-paper);
  }
  h2 {
    font-size: min(var(--t-xl), 11vw);
    outline: none;
  }
  p {
    margin: var(--s1) 0 0;
    line-height: 1.4;
  }
  .torn > .stub,
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    align-content: center;
  }
  .torn > .stub {
    padding: var(--s4) var(--s4) var(--s1);
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s2);
  }
  li strong {
    min-inline-size: 2.6rem;
    font: 750 var(--t-l) / 1.1 var(--display);
  }
  li p,
  .whole {
    flex-basis: 100%;
  }
  li :is(select, .type) {
    flex: 1 1 0;
    inline-size: 0;
  }
  li select {
    min-block-size: 2.75rem;
    padding: 0 var(--s2);
    font-size: 1rem;
    text-overflow: ellipsis;
  }
  li .round {
    background: none;
  }
  .stub > .row {
    gap: 0 var(--s4);
  }
  .stub > .ways-back {
    row-gap: var(--s2);
  }
  @media (max-width: 18em) {
    li strong,
    li select.input {
      flex-basis: 100%;
    }
  }
  @media (min-width: 56rem) {
    .torn.across {
      grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    }
    .torn > .brief {
      padding: var(--s5) var(--s4);
    }
    .torn > .stub {
      padding: var(--s4) var(--s4) var(--s2) var(--s5);
    }
  }
</style>
