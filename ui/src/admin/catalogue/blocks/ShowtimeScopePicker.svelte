<!-- Chooses this performance, all upcoming ones of its event, or some of them. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { withChecked } from '$admin/kit/checked';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { upcoming } from '$admin/shared/showtimes/programme';
  import { type Performance, whenOf } from './showtime-scope';
  import { t } from 'texts:admin-house';

  type Props = { current: Performance; sameVenue?: boolean; onchange: (chosen: Performance[]) => void };
  let { current, sameVenue = false, onchange }: Props = $props();
  const coming = Query.of(() => upcoming({ event: current.event, venue: (sameVenue && current.venue) || undefined }));
  const run = $derived(coming.value ?? []);
  let scope: 'this' | 'all' | 'some' = $state('this');
  let ticked = $state([untrack(() => current.id)]);
  const offered = $derived(run.some(({ id }) => id === current.id) ? run : [current, ...run]);
  const offeredIds = $derived(offered.map(({ id }) => id));
  const choices = $derived({ this: [current], all: run, some: offered.filter(({ id }) => ticked.includes(id)) });
</script>

{#if coming.problem}<Refusal problem={coming.problem} retry={coming.reload} />{/if}
{#if offered.length > 1}
  <fieldset onchange={() => onchange(choices[scope])}>
    <legend class="vh">{t('scope')}</legend>
    <label class="check"><input type="radio" name="scope" value="this" bind:group={scope} />{t('scope.this')}</label>
    <label class="check">
      <input type="radio" name="scope" value="all" bind:group={scope} />{t(sameVenue ? 'scope.venue' : 'scope.all', {
        n: run.length,
      })}
    </label>
    <label class="check"><input type="radio" name="scope" value="some" bind:group={scope} />{t('scope.some')}</label>
    {#if scope === 'some'}
      <div>
        {#each offered as one (one.id)}
          <label class="check">
            <input
              type="checkbox"
              value={one.id}
              bind:checked={
                () => ticked.includes(one.id), (on) => (ticked = withChecked(offeredIds, ticked, one.id, on))
              }
            /><Exact text={whenOf(one)} />
          </label>
        {/each}
      </div>
    {/if}
  </fieldset>
{/if}

<style>
  fieldset,
  div {
    display: grid;
    margin: 0;
    padding: 0;
    border: 0;
  }
  div {
    max-block-size: 12rem;
    padding-inline-start: var(--s5);
    overflow-y: auto;
  }
</style>
