<!-- All subscriptions of the organisation, the latest season first. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { money } from '../../i18n/format';
  import Exact from '../../parts/Exact.svelte';
  import { Work } from '../../parts/work.svelte';
  import Head from '../frame/Head.svelte';
  import Refusal from '../Refusal.svelte';
  import { tell } from 'texts:admin';
  import SaleState from './SaleState.svelte';
  import { readSubscriptions, spanOf, type Subscription } from './subscription';
  import { word } from 'texts:admin-subscriptions';

  const work = new Work();
  let all: Subscription[] | undefined = $state.raw();
  const endOf = ({ dates }: Subscription) => dates.at(-1)?.starts_at ?? '';
  const load = () =>
    work.do(async () => (all = (await readSubscriptions()).sort((a, b) => endOf(b).localeCompare(endOf(a)))));
  onMount(load);

  function priceRange({ prices }: Subscription): string {
    const sorted = prices.map(({ price }) => price).sort((a, b) => a.amount - b.amount);
    return [...new Set([...sorted.slice(0, 1), ...sorted.slice(-1)].map((one) => money(one, true)))].join(' – ');
  }
</script>

<Head title={tell('nav.packages')}>
  <a class="button main" href="/admin/subscriptions/new">{word('subs.new')}</a>
</Head>
{#if work.problem}<Refusal problem={work.problem} retry={load} />
{:else if !all}<div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{:else if all.length}
  <div class="table-scroll" tabindex="-1">
    <table class="list-table cards stacked">
      <thead>
        <tr>
          <th scope="col">{word('subs.name')}</th>
          <th scope="col">{word('subs.dates')}</th>
          <th scope="col" class="n">{word('subs.prices')}</th>
          <th scope="col" class="n">{word('subs.tickets')}</th>
          <th scope="col">{word('subs.state')}</th>
        </tr>
      </thead>
      <tbody>
        {#each all as one (one.id)}
          <tr>
            <th scope="row" class="whole"><a href="/admin/subscription/{one.id}">{one.name}</a></th>
            <td class="whole">
              {word('subs.performances', { n: one.dates.length })}<br /><span class="small dim">
                <Exact text={spanOf(one.dates)} />
              </span>
            </td>
            <td class="n"><Exact text={priceRange(one)} /></td>
            <td class="n" data-name={word('subs.tickets')}>{one.season_tickets ?? 0}</td>
            <td>
              <SaleState subscription={one} />
              {#if ['preparing', 'renewal', 'swap_round'].includes(one.renewal_phase ?? '')}<a
                  class="small"
                  href="/admin/subscription/{one.id}?view=renewal"
                >
                  {word('subs.renewal')}
                </a>{/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
{:else}
  <div class="card empty">
    <h2>{word('subs.none')}</h2>
    <p>{word('subs.none.more')}</p>
  </div>
{/if}
