<!-- The subscribers who do not simply keep their seats after a rollover or an import, or are in arrears. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { remarksOn } from './seat-right-text';
  import { type Right, seatsOf } from './renewal';
  import { t } from 'texts:admin-renewal';

  let { rights }: { rights: Right[] } = $props();
  const PAGE = 20;
  const KINDS = ['impossible', 'moved', 'substituted', 'kept'] as const;
  let most = $state(PAGE);
  const kindOf = ({ state, former, substitutes }: Right) =>
    KINDS[state === 'impossible' ? 0 : former?.length ? 1 : substitutes.length ? 2 : 3];
  const sorted = $derived(KINDS.flatMap((kind) => rights.filter((right) => kindOf(right) === kind)));
</script>

{#if sorted.length}
  <section class="card" data-unusual>
    <header><h2>{t('renew.unusual')}</h2></header>
    <ul class="plain todo">
      {#each sorted.slice(0, most) as right, at (at)}
        {const kind = $derived(kindOf(right))}
        <li>
          <div class="what">
            <strong>{right.name}</strong> · <Exact text={seatsOf(right)} />
            {#each remarksOn(right) as remark (remark)}<div class="small dim">{remark}</div>{/each}
          </div>
          <span class={['tag', { bad: kind === 'impossible', warn: kind === 'moved' }]}>
            {t(`renew.outcome.${kind}`)}
          </span>
        </li>
      {/each}
    </ul>
    {#if sorted.length > most}<footer>
        <button class="button" type="button" onclick={() => (most += PAGE)}>{t('more')}</button>
      </footer>{/if}
  </section>
{/if}

<style>
  li {
    flex-wrap: wrap;
  }
  .what {
    flex: 1 1 14rem;
    overflow-wrap: anywhere;
  }
</style>
