<!-- All extras, with their prices and the events that offer them. -->
<script lang="ts">
  import type { Schemas } from '../../api/client';
  import { money } from '../../i18n/format';
  import Exact from '../../parts/Exact.svelte';
  import { Work } from '../../parts/work.svelte';
  import Head from '../frame/Head.svelte';
  import Refusal from '../Refusal.svelte';
  import { readExtras } from './read';
  import { isUnratedExtra } from './unrated';
  import { word } from 'texts:admin-extras';

  const work = new Work();
  let extras: Schemas['Extra'][] | undefined = $state.raw();
  const load = () => work.do(async () => (extras = await readExtras()));
  void load();

  function priceOf({ price, variants }: Schemas['Extra']): string {
    const amounts = variants.length ? variants.map((variant) => (variant.price ?? price).amount) : [price.amount];
    const ends = new Set([Math.min(...amounts), Math.max(...amounts)]);
    return [...ends].map((amount) => money({ ...price, amount })).join(' – ');
  }
</script>

<Head title={word('setup.extras')}><a class="button main" href="/admin/extras/new">{word('setup.extra.new')}</a></Head>
{#if work.problem}<Refusal problem={work.problem} retry={load} />
{:else if extras?.length}
  <section class="card">
    <table class="list-table cards">
      <thead>
        <tr>
          <th scope="col">{word('setup.name')}</th>
          <th scope="col">{word('setup.extra.events')}</th>
          <th scope="col" class="n">{word('setup.extra.stock')}</th>
          <th scope="col" class="n">{word('setup.extra.price')}</th>
        </tr>
      </thead>
      <tbody>
        {#each extras as extra (extra.id)}
          <tr data-extra={extra.name}>
            <th scope="row" class="whole grow">
              <a href="/admin/extras/{extra.id}">{extra.name}</a>
              {#if !extra.offered}<span class="tag">{word('setup.extra.off')}</span>{/if}
              {#if extra.variants.length}
                <span class="small dim variants">{extra.variants.map(({ name }) => name).join(' · ')}</span>
              {/if}
            </th>
            <td class="whole">
              {#if extra.events.length}{word('setup.extra.events.count', { n: extra.events.length })}
              {:else}<span class="tag warn">{word('setup.extra.events.none')}</span>{/if}
            </td>
            <td class="n" data-name={word('setup.extra.stock')}>{extra.stock ?? word('setup.extra.unlimited')}</td>
            <td class="n">
              <Exact text={priceOf(extra)} />
              {#if isUnratedExtra(extra)}<div><span class="tag warn">{word('setup.extra.vat.none')}</span></div>{/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  </section>
{:else if extras}
  <div class="card empty">
    <h2>{word('setup.extras.none')}</h2>
    <p>{word('setup.extras.none.more')}</p>
  </div>
{:else}<div class="skeleton" aria-hidden="true"><div></div></div>{/if}

<style>
  tbody th {
    overflow-wrap: anywhere;
  }
  .variants {
    display: block;
    font-weight: 400;
  }
</style>
