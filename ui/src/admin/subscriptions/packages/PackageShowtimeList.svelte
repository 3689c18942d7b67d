<!-- The performances of a subscription. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { startOf, type Subscription } from '$admin/shared/subscriptions/subscription';
  import { t } from 'texts:admin-subscriptions';

  let { dates }: { dates: Subscription['dates'] } = $props();
  const SHOWN = 8;
  let showsAll = $state(false);
  const next = $derived(
    Math.max(
      0,
      dates.findIndex(({ status }) => status !== 'past'),
    ),
  );
  const first = $derived(Math.max(0, Math.min(next, dates.length - SHOWN)));
</script>

<section class="card">
  <header><h2>{t('subs.performances', { n: dates.length })}</h2></header>
  <ul class="plain todo">
    {#each showsAll ? dates : dates.slice(first, first + SHOWN) as one (one.showtime)}
      <li>
        <div>
          <a href="/admin/house/{one.showtime}">{one.title}</a><br />
          <span class="small dim"><Exact text={startOf(one)} />{one.other_venue ? ` · ${one.venue_name}` : ''}</span>
        </div>
        {#if one.status !== 'included'}<span class={['tag push', { warn: one.status !== 'past' }]}>
            {t(`subs.date.${one.status}`)}
          </span>{/if}
      </li>
    {/each}
  </ul>
  {#if dates.length > SHOWN && !showsAll}
    <footer><button class="button" type="button" onclick={() => (showsAll = true)}>{t('more')}</button></footer>
  {/if}
</section>

<style>
  div {
    min-inline-size: 0;
    overflow-wrap: anywhere;
  }
</style>
