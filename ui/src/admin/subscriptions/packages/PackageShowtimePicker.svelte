<!-- Choosing a subscription's performances: narrow the programme down, then tick them one by one or all at once. -->
<script lang="ts">
  import { date } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { ticks, toggled } from '$admin/catalogue/showtimes/slot-days';
  import { PACKAGE_SHOWTIMES_MAX } from '$admin/kit/limits';
  import type { Listed } from '$admin/shared/showtimes/programme';
  import { wallOf } from '$admin/kit/time/wall';
  import { DATES_MIN } from '$admin/catalogue/packages/subscription-form';
  import { startOf } from '$admin/shared/subscriptions/subscription';
  import { t } from 'texts:admin+admin-subscriptions';

  let { dates, chosen = $bindable() }: { dates: Listed[]; chosen: string[] } = $props();
  const PAGE = 100;
  /** The first of January 2024 was a Monday. */
  const WEEK = [1, 2, 3, 4, 5, 6, 7].map((day) => `2024-01-0${day}T12:00Z`);
  const filter = $state({ event: '', venue: '', weekday: '', from: '', until: '', isChosen: false });
  let most = $state(PAGE);

  const weekdayOf = (day: string) => String(new Date(day).getUTCDay());
  const sorted = (pairs: [string, string][]) => [...new Map(pairs)].sort((a, b) => a[1].localeCompare(b[1]));
  const events = $derived(sorted(dates.map(({ event, title }) => [event, title])));
  const venues = $derived(sorted(dates.map(({ venue_name }) => [venue_name, venue_name])));
  const days = $derived(
    new Map(dates.map(({ id, starts_at, zone }) => [id, wallOf(starts_at, zone ?? 'UTC').slice(0, 10)])),
  );
  const ticked = $derived(new Set(chosen));
  const found = $derived(
    dates.filter(({ id, event, venue_name }) => {
      if (filter.isChosen) return ticked.has(id);
      const day = days.get(id) ?? '';
      return (
        [event, ''].includes(filter.event) &&
        [venue_name, ''].includes(filter.venue) &&
        [weekdayOf(day), ''].includes(filter.weekday) &&
        day >= filter.from &&
        (!filter.until || day <= filter.until)
      );
    }),
  );
  const ids = $derived(found.map(({ id }) => id));

  function toggle(some: string[]): void {
    const next = toggled(ticked, some);
    chosen = dates.map(({ id }) => id).filter((id) => next.has(id));
  }
</script>

<section class="card" id="subs-dates">
  <header>
    <h2>{t('subs.dates')}</h2>
    <span role="status" class={chosen.length > PACKAGE_SHOWTIMES_MAX ? 'bad' : 'dim'}>
      {t('subs.chosen', { n: chosen.length, min: DATES_MIN, max: PACKAGE_SHOWTIMES_MAX })}
    </span>
    <label class="check push"><input type="checkbox" bind:checked={filter.isChosen} />{t('subs.chosen.only')}</label>
  </header>
  <fieldset class="in fields" disabled={filter.isChosen}>
    <label class="field">
      <span>{t('subs.event')}</span>
      <select bind:value={filter.event}>
        <option value="">{t('subs.any')}</option>
        {#each events as [id, title] (id)}<option value={id}>{title}</option>{/each}
      </select>
    </label>
    <label class="field">
      <span>{t('subs.weekday')}</span>
      <select bind:value={filter.weekday}>
        <option value="">{t('subs.any')}</option>
        {#each WEEK as day (day)}<option value={weekdayOf(day)}>{date(day, 'UTC', { weekday: 'long' })}</option>{/each}
      </select>
    </label>
    {#if venues.length > 1}
      <label class="field">
        <span>{t('subs.venue')}</span>
        <select bind:value={filter.venue}>
          <option value="">{t('subs.any')}</option>
          {#each venues as [name] (name)}<option>{name}</option>{/each}
        </select>
      </label>
    {/if}
    <label class="field">
      <span>{t('subs.from')}</span><input type="date" max="9999-12-31" bind:value={filter.from} />
    </label>
    <label class="field">
      <span>{t('subs.until')}</span><input type="date" max="9999-12-31" bind:value={filter.until} />
    </label>
  </fieldset>
  {#if found.length}
    <label class="check all">
      <input type="checkbox" {...ticks(ticked, ids)} onchange={() => toggle(ids)} />
      <strong>{t('subs.choose_all', { n: found.length })}</strong>
    </label>
    <ul class="plain">
      {#each found.slice(0, most) as one (one.id)}
        <li>
          <label class="check">
            <input type="checkbox" checked={ticked.has(one.id)} onchange={() => toggle([one.id])} />
            <span class="num when"><Exact text={startOf(one)} /></span>
            <span class="what">
              {one.title}
              {#if venues.length > 1}<span class="dim">· {one.venue_name}</span>{/if}
              {#if one.state === 'draft' || one.event_state === 'draft'}<span class="tag warn">
                  {t('state.draft')}
                </span>
              {:else if one.state === 'cancelled' || one.state === 'postponed'}<span class="tag warn">
                  {t(`state.${one.state}`)}
                </span>{/if}
            </span>
          </label>
        </li>
      {/each}
      {#if found.length > most}<li>
          <button class="button quiet" type="button" onclick={() => (most += PAGE)}>{t('more')}</button>
        </li>{/if}
    </ul>
  {:else}<footer class="dim">{t(dates.length ? 'subs.dates.none_found' : 'subs.dates.none')}</footer>{/if}
</section>

<style>
  fieldset {
    min-inline-size: 0;
    margin: 0;
    border: 0;
  }
  section .fields {
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 9rem), 1fr));
  }
  ul {
    max-block-size: 20rem;
    overflow-y: auto;
  }
  li,
  .all {
    padding: var(--s1) var(--s4);
    border-block-start: 1px solid var(--hair);
  }
  .check:not(.push) {
    display: flex;
  }
  .when {
    flex: 0 1 13.5em;
  }
  .what {
    flex: 1 1 8em;
    min-inline-size: 0;
    overflow-wrap: anywhere;
  }
</style>
