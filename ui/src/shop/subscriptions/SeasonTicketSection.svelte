<!-- The season tickets of one subscription in an order: the card, then each date with what can be done about it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { money } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import { noticePeriod } from '$shop/legal/refund-rules';
  import type { OpenOrder } from '$shop/orders/open-order.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { byNumber } from '$domain/showtimes/rows';
  import SeasonTicketCard from './SeasonTicketCard.svelte';
  import ContinuingPackageNotice from './ContinuingPackageNotice.svelte';
  import { textFor, whenOf } from './subscription-text';
  import RenewalInvitationNotice from './RenewalInvitationNotice.svelte';
  import SeasonShowtimeRow from './SeasonShowtimeRow.svelte';
  import { allowanceOf, countToCome, hasEnded, nightsOf, renewalOf } from './season-showtimes';
  import { t } from 'texts:subscriptions';

  type Order = Schemas['Order'];
  type Props = {
    open: OpenOrder;
    order: Order;
    id: string;
    /** The order's page. With it, the season stands in a list, and its dates are folded. */
    href?: string;
    onrefunded: (order: Order) => Promise<void>;
  };
  let { open, order, id, href, onrefunded }: Props = $props();
  const MINUTE_MS = 60_000;
  const positionOf = (id: string) => order.tickets.findIndex(({ season_ticket }) => season_ticket === id);
  const tickets = $derived(
    open.seasonTickets
      .filter((ticket) => ticket.package === id)
      .sort((a, b) => byNumber(a.label, b.label) || positionOf(a.id) - positionOf(b.id)),
  );
  const renewal = $derived(renewalOf(tickets));
  const minute = $derived(Math.floor(now() / MINUTE_MS) * MINUTE_MS);
  const { coming, past } = $derived(nightsOf(tickets, minute));
  const toCome = $derived(countToCome(coming));
  const allowance = $derived.by(() => {
    // Somebody who cancelled for the end of the season has had no refund, and may still want to change dates.
    if (hasEnded(tickets) && past.some(({ first }) => first.status === 'refunded')) return '';
    const { exchanges, returns, differs } = allowanceOf(tickets);
    const texts = [];
    if (exchanges?.left) {
      const { left, freeLeft, max, fee, until_minutes_before_start: minutes } = exchanges;
      texts.push(t(freeLeft === left ? 'season.left.free' : 'season.left', { left, n: max }));
      if (freeLeft < left)
        texts.push(t(freeLeft ? 'season.left.later' : 'season.left.fee', { n: freeLeft, fee: money(fee, true) }));
      if (minutes) texts.push(t('season.left.until', { period: noticePeriod(minutes, language()) }));
    } else if (exchanges) texts.push(textFor(tickets[0], 'season.left.none'));
    if (returns) texts.push(t('season.left.returns', { n: returns }));
    if (differs) texts.push(textFor(tickets[0], 'season.left.differs'));
    return texts.join(' ');
  });
</script>

{#snippet dates()}
  {#if coming.length}
    {#if allowance}<p class="small dim" data-allowance>{allowance}</p>{/if}
    <ol class="plain">
      {#each coming as night (night.first.showtime)}
        <SeasonShowtimeRow {open} {order} {night} subscription={id} heading={href ? 'h4' : 'h3'} {onrefunded} />
      {/each}
    </ol>
  {/if}
  {#if past.length}
    <details class="small" data-past>
      <summary>{t('season.past', { n: past.length })}</summary>
      <ol class="plain stack">
        {#each past as { first, evenings } (first.showtime)}
          {const fates = $derived(
            new Set(
              evenings.flatMap(({ status }) =>
                status === 'upcoming' || status === 'past' ? [] : t(`season.was.${status}`),
              ),
            ),
          )}
          <li>
            <strong>{first.title}</strong><br /><Exact
              text={whenOf(first)}
            />{#each fates as text (text)}{` · ${text}`}{/each}
          </li>
        {/each}
      </ol>
    </details>
  {/if}
{/snippet}

{#if tickets[0]}
  <article aria-label={tickets[0].package_name} data-season={id}>
    {#if renewal}<RenewalInvitationNotice {renewal} zone={tickets[0].evenings[0]?.zone ?? 'UTC'} />{/if}
    <SeasonTicketCard {open} {tickets} {href} now={minute} />
    <ContinuingPackageNotice {open} order={order.id} {tickets} />
    {#if href || tickets[0].pass}
      <details>
        <summary>{toCome ? t('season.coming.change', { n: toCome }) : t('season.over')}</summary>
        {@render dates()}
      </details>
    {:else}
      <h2>{toCome ? t('season.coming', { n: toCome }) : t('season.over')}</h2>
      {@render dates()}
    {/if}
  </article>
{/if}

<style>
  h2 {
    margin-block: var(--s5) var(--s2);
  }
  details[data-past] {
    border-block-start: 1px solid var(--hair);
  }
</style>
