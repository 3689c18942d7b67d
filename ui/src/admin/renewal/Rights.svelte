<!-- The subscribers of a renewal, the longest-standing first, to be searched and filtered. -->
<script lang="ts">
  import { money } from '../../i18n/format';
  import { say } from '../../i18n/words.svelte';
  import Exact from '../../parts/Exact.svelte';
  import { word as subscriptions } from 'texts:admin-subscriptions';
  import { type Filter, FILTERS, found } from './figures';
  import { type Right, seatsOf, yearOf } from './renewal';
  import RightState from './RightState.svelte';
  import { word } from 'texts:admin-renewal';

  type Props = { rights: Right[]; zone: string; filter: Filter | ''; onopen: (right: Right) => void };
  let { rights, zone, filter = $bindable(), onopen }: Props = $props();
  const PAGE = 50;
  let search = $state('');
  let most = $state(PAGE);
  const shown = $derived(found(rights, filter, search));
</script>

<div class="filters" role="search">
  <input
    class="input"
    type="search"
    autocomplete="off"
    aria-label={word('renew.find')}
    placeholder={word('renew.find')}
    bind:value={search}
  />
  <select class="input" aria-label={word('renew.filter')} bind:value={filter}>
    <option value="">{word('renew.group.all')}</option>
    {#each FILTERS as one (one)}<option value={one}>{word(`renew.group.${one}`)}</option>{/each}
  </select>
  <span class="dim push" role="status">{subscriptions('subs.subscribers', { n: shown.length })}</span>
</div>
<div class="table-scroll" tabindex="-1">
  <table class="list-table cards">
    <thead>
      <tr>
        <th scope="col">{subscriptions('subs.subscriber')}</th>
        <th scope="col">{word('renew.seats')}</th>
        <th scope="col">{word('renew.since.short')}</th>
        <th scope="col" class="n">{subscriptions('subs.price')}</th>
        <th scope="col">{subscriptions('subs.state')}</th>
      </tr>
    </thead>
    <tbody>
      {#each shown.slice(0, most) as right (right.id)}
        <tr>
          <th scope="row" class="whole">
            <button class="button quiet" type="button" onclick={() => onopen(right)}>
              {right.name || right.email || '–'}
            </button>
          </th>
          <td class="whole"><Exact text={seatsOf(right)} /></td>
          <td data-name={word('renew.since.short')}>{yearOf(right.since, zone)}</td>
          <td class="n"><Exact text={right.price ? money(right.price) : '–'} /></td>
          <td><RightState {right} /></td>
        </tr>
      {:else}<tr><td colspan="5" class="whole dim">{word('renew.find.none')}</td></tr>{/each}
    </tbody>
  </table>
</div>
{#if shown.length > most}<footer>
    <button class="button" type="button" onclick={() => (most += PAGE)}>{say('more')}</button>
  </footer>{/if}

<style>
  .filters input {
    flex: 0 1 20rem;
    min-inline-size: 0;
  }
  th .button {
    margin-inline-start: calc(-1 * var(--s2));
    text-align: start;
  }
</style>
