<!-- A date on the page of the day: when, what is sold, who is in, and the way to its sale, its house and its door. -->
<script lang="ts">
  import { dayShort, time } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { type Entry, timesOf } from '$admin/catalogue/showtimes/slot-days';
  import { may } from '$admin/shared/session/session.svelte';
  import { tell } from 'texts:admin';
  import { filled, seatsOf, slotsHref, standing } from '$admin/catalogue/programme/ways';
  import { word } from 'texts:admin-programme';

  /** `day` is said of dates that are not today's; `next` is the sale that most are bound for. */
  type Props = { date: Entry; at: number; day?: boolean; next?: boolean; staff: boolean; inside?: number };
  let { date, at, day = false, next = false, staff, inside }: Props = $props();
  const zone = $derived(date.zone ?? 'UTC');
  const is = $derived(standing(date, at));
  const label = $derived(`: ${date.title}, ${dayShort(date.starts_at, zone)}`);
  const n = (value: number) => new Intl.NumberFormat(language()).format(value);
</script>

<li class="ticket" data-date={date.id}>
  <div class="stub"><span class="big"><Exact text={time(date.starts_at, zone)} /></span>{#if day}<span class="month">{dayShort(date.starts_at, zone)}</span>{/if}</div>
  <div class="body"><h3 class:gone={is === 'cancelled'}>{date.title}</h3><span class="dim small">{date.venue_name}{#if date.slots}{' · '}<Exact text={timesOf(date.slots)} />{/if}</span>
    {#if is !== 'on_sale' && is !== 'over'}&nbsp;<span class="tag {is === 'cancelled' ? 'bad' : is === 'full' ? 'ok' : 'warn'}">{word(`programme.is.${is}`, { day: date.on_sale_from ? dayShort(date.on_sale_from, zone) : '' })}</span>{/if}</div>
  <div class="sold"><b data-count="sold">{n(date.places.sold)}</b> <span class="dim">{word('programme.of', { n: seatsOf(date.places) })}</span><br />
    {#if date.reserved}<span class="dim small" data-count="reserved">{word('programme.today.reserved', { n: date.reserved })}</span><br />{/if}
    {#if inside}<b data-inside>{n(inside)}</b> <span class="dim">{word('programme.today.inside')}</span>{:else}<span class="fill" style:--part="{filled(date)}%" aria-hidden="true"></span>{/if}</div>
  <div class="row on">
    {#if staff && (is === 'on_sale' || is === 'later')}<a class="button" class:main={next} href="/admin/sale/{date.id}" aria-label="{tell('today.sell')}{label}">{tell('today.sell')}</a>{:else if staff}<span class="button none" aria-hidden="true">{tell('today.sell')}</span>{/if}
    {#if date.slots && may('manage')}<a class="button" href={slotsHref(date, at)} aria-label="{word('programme.times')}{label}">{word('programme.times')}</a>
    {:else if staff}<a class="button" href="/admin/house/{date.id}" aria-label="{tell('today.house')}{label}">{tell('today.house')}</a>{/if}
    {#if is !== 'cancelled' && is !== 'postponed'}<a class="button" href="/admin/door/{date.id}" aria-label="{tell('today.door')}{label}">{tell('today.door')}</a>{/if}
    {#if staff && !day && !date.slots && is !== 'cancelled' && is !== 'postponed'}<a class="button" href="/admin/front-of-house/{date.id}" aria-label="{tell('front_of_house')}{label}">{tell('front_of_house')}</a>{/if}
  </div>
</li>

<style>
  .ticket { background: none; border: 0; border-radius: 0; border-block-end: 1px solid var(--hair); min-block-size: 3.75rem; padding-block: var(--s2); }
  .ticket:last-child { border: 0; }
  .ticket > .stub { min-inline-size: 5rem; }
  .ticket > .body { flex-basis: 9rem; }
  .stub .big { font-size: var(--t-3xl); }
  h3 { margin: 0; overflow-wrap: anywhere; }
  .gone { text-decoration: line-through; color: var(--ink-2); }
  .sold { min-inline-size: 6rem; }
  .on { min-inline-size: 13rem; }
  .none { visibility: hidden; }
  @media (max-width: 40em) { .ticket > .stub { min-inline-size: 4rem; } .ticket > .body { flex-basis: 10rem; } .on { flex-basis: 100%; flex-wrap: wrap; min-inline-size: 0; } .none { display: none; } }
</style>
