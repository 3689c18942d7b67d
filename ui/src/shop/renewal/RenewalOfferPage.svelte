<!-- A subscriber's seats for the next season. Keeping them comes first, because most want nothing else. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { now } from '$lib/api/now.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { printOn } from '$lib/components/paper.svelte';
  import Poster from '$lib/components/Poster.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { seatNotes } from '$domain/showtimes/rows';
  import Ticket from '$shop/showtimes/Ticket.svelte';
  import SubscriptionDateList from '$shop/subscriptions/SubscriptionDateList.svelte';
  import { datesLine, deadline, labelsLine, placesLine, venuesLine } from '$shop/subscriptions/subscription-text';
  import { postersOf } from '$domain/subscriptions/offer';
  import type { Right } from './seat-right-api';
  import RenewalKeepSeatsForm from './RenewalKeepSeatsForm.svelte';
  import RenewalAnswerOptions from './RenewalAnswerOptions.svelte';
  import RenewalOutcomeNotice from './RenewalOutcomeNotice.svelte';
  import type { Renewal } from './renewal.svelte';
  import { datesOf, hasSeats, situationOf } from './renewal-status';
  import SeatMapThumbnail from './SeatMapThumbnail.svelte';
  import { t } from 'texts:renewal';

  let { renewal, right }: { renewal: Renewal; right: Right } = $props();
  const STRIP_MAX = 8;
  const { offer, house, zone, refusal } = $derived(renewal);
  const situation = $derived(situationOf(right, now()));
  const n = $derived(right.seats.length || (right.wanted?.quantity ?? right.former?.length ?? 0));
  const heading = $derived(t(`renew.is.${situation}`, { n }));
  const lead = $derived.by(() => {
    if (situation === 'restoring') return t('renew.lead.restoring');
    if (right.state === 'moving' && right.on_hold) return t('renew.lead.moving.undated');
    if (right.state !== 'open') return t(`renew.lead.${situation as Exclude<Right['state'], 'open'>}`, { n });
    if (right.cancelling) return t('renew.lead.cancelling');
    if (right.on_hold) return t('renew.lead.open.undated', { n });
    return t(`renew.lead.${right.overdue ? 'overdue' : right.continues ? 'continues' : 'open'}`, { n });
  });
  const answerBy = $derived(right.answer_by_if_told ?? right.answer_by);
  const when = $derived(deadline(right.state === 'moving' ? right.swaps_until : answerBy, zone));
  const posters = $derived(offer ? postersOf(offer) : []);
  const dates = $derived(offer ? datesOf(right, offer) : []);
  const notes = $derived(seatNotes({ attributes: right.seats.flatMap(({ attributes }) => attributes ?? []) }));
  const substitutes = $derived(hasSeats(right) ? right.substitutes : []);
  /** Lines break between these, so that a row keeps its letter. */
  const phrases = $derived(placesLine(right.seats).match(/[^,; ][^,;]*[,;]?/g) ?? []);
  let title: HTMLElement | undefined = $state();
  let refused: HTMLElement | undefined = $state();
  printOn('whole', () => posters[0]);

  // The button that was pressed is gone, and the heading says what has happened.
  $effect(() => {
    if (!renewal.answers && document.activeElement !== document.body) return;
    void untrack(tick).then(() => {
      if (renewal.answers) scrollTo(0, 0);
      title?.focus({ preventScroll: true });
    });
  });
  $effect(() => void (refusal && refused?.scrollIntoView({ block: 'center' })));
</script>

<Title text="{heading} · {right.package_name}" />
<div>
  <section class="paper">
    <div class="wrap">
      <h1 tabindex="-1" bind:this={title} data-state={situation}>{heading}</h1>
      <p class="say"><Filled text={lead} {when} /></p>
    </div>
  </section>
  <div class="wrap columns">
    <div class="first">
      <Ticket>
        <div class="parts">
          <div>
            <p class="small dim">{[right.package_name, right.name].filter(Boolean).join(' · ')}</p>
            <h2>
              {#if right.seats.length && right.state !== 'impossible'}{#each phrases as text, nth (nth)}{nth
                    ? ' '
                    : ''}<Exact {text} />{/each}
              {:else}{n ? t('renew.wanted', { n }) : t('renew.waitlist')}{/if}
            </h2>
            {#if notes}<p class="small">{notes}</p>{/if}
          </div>
          {#if right.former?.length && hasSeats(right)}
            <p class={['note small', { warn: situation !== 'moved' }]} data-former>
              <Filled text={t('renew.former', { n })} seats={labelsLine(right.former)} />
            </p>
          {/if}
          {#if situation === 'stayed'}<p class="note small">{t('renew.stayed')}</p>{/if}
          {#if hasSeats(right) && offer?.home && right.seats.some(({ place }) => place) && !renewal.houseProblem}
            <SeatMapThumbnail {house} {right} />
          {/if}
          {#if posters.length}
            <div class="strip" aria-hidden="true">
              {#each posters.slice(0, STRIP_MAX) as image, nth (nth)}<Poster {image} sizes="3rem" eager />{/each}
            </div>
          {/if}
        </div>
        {#snippet stub()}
          <div class="parts">
            {#if situation === 'restoring'}<p class="note small good">{t('renew.note.restoring')}</p>
            {:else if right.state === 'open'}<RenewalKeepSeatsForm {renewal} {right} dates={dates.length} />
            {:else}<RenewalOutcomeNotice {renewal} {right} />{/if}
          </div>
        {/snippet}
      </Ticket>
      {#if refusal}<div bind:this={refused}><ProblemBox problem={refusal} /></div>{/if}
      {#if situation !== 'restoring' && ['open', 'moving', 'waiting', 'impossible'].includes(right.state)}
        {#key renewal.answers}<RenewalAnswerOptions {renewal} {right} />{/key}
      {/if}
      <p class="small dim"><Filled text={t('renew.private')} code={renewal.code} /></p>
    </div>
    {#if dates.length}
      <section class="second">
        <div>
          <h2>{t('renew.dates')}</h2>
          <p class="small dim">{datesLine(dates)}<br />{venuesLine(dates)}</p>
        </div>
        <SubscriptionDateList {dates}>
          {#snippet about({ showtime })}
            {const labels = $derived(substitutes.find((one) => one.showtime === showtime)?.labels)}
            {#if labels}
              <p class="note warn sits" data-substitutes>
                <Filled text={t('renew.sits')} seats={labelsLine(labels)} />
              </p>
            {/if}
          {/snippet}
        </SubscriptionDateList>
      </section>
    {/if}
  </div>
</div>

<style>
  .paper .wrap {
    padding-block: var(--s2) calc(var(--s8) + var(--s5));
  }
  h1 {
    font-size: min(var(--t-3xl), 11vw, 5rem);
    font-weight: 800;
    line-height: 0.95;
    letter-spacing: -0.04em;
  }
  .say {
    max-inline-size: 44em;
    font-size: var(--t-m);
  }
  .say :global(span) {
    font-weight: 700;
  }
  .columns,
  .first,
  .second,
  .parts {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: var(--s4);
  }
  .columns {
    gap: var(--s7);
    padding-block-end: var(--s7);
  }
  .first {
    margin-block-start: calc(-1 * var(--s8));
  }
  .parts {
    gap: var(--s3);
  }
  .columns :global(:is(p, .note)) {
    margin: 0;
    line-height: 1.4;
  }
  h2 {
    margin-block: var(--s1);
  }
  h2 :global(span) {
    display: inline-block;
  }
  .strip {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: minmax(0, 3.25rem);
    gap: var(--s1);
  }
  .strip :global(.poster) {
    inline-size: 100%;
    aspect-ratio: 4 / 5;
    object-fit: cover;
    border-radius: 2px;
  }
  .sits {
    padding: var(--s1) var(--s2);
    font-size: var(--t-xs);
  }
  /* With both the plan and the posters, the button would not be on a phone's first screen. */
  @media (min-height: 44.01rem) and (max-height: 56rem) and (max-width: 43.99rem) {
    .strip {
      display: none;
    }
  }
  @media (min-width: 62rem) {
    .paper .wrap {
      padding-block: var(--s5) calc(var(--s8) + var(--s6));
    }
    .say {
      font-size: var(--t-l);
    }
    .columns {
      grid-template-columns: clamp(23rem, 32vw, 27rem) minmax(0, 1fr);
      gap: clamp(2rem, 5vw, 4.5rem);
    }
    .second {
      padding-block-start: var(--s6);
    }
  }
</style>
