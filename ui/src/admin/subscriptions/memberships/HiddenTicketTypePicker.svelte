<!-- The hidden ticket types of upcoming performances, to tick those that members can have. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { problemOf } from '$lib/api/problem';
  import { withChecked } from '$admin/kit/checked';
  import { playing } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin-memberships';

  let { chosen = $bindable() }: { chosen: string[] } = $props();
  const atFirst = untrack(() => [...chosen]);

  async function read(): Promise<Map<string, string>> {
    const types = (await playing()).flatMap(({ showtime }) =>
      showtime.price_tiers.flatMap((tier) => tier.ticket_types ?? []),
    );
    const found = types.filter(({ id, hidden, desk_only }) => (hidden && !desk_only) || atFirst.includes(id));
    return new Map([
      ...atFirst.map((id) => [id, t('mem.types.unused')] as const),
      ...found.map(({ id, name }) => [id, name] as const),
    ]);
  }
</script>

<div role="group" aria-labelledby="hidden-types">
  <strong id="hidden-types">{t('mem.types')}</strong>
  {#await read() then types}
    {#each types as [id, name] (id)}
      <label class="check">
        <input
          type="checkbox"
          value={id}
          bind:checked={() => chosen.includes(id), (on) => (chosen = withChecked(types.keys(), chosen, id, on))}
        />{name}
      </label>
    {/each}
    <p class="small dim">{t(types.size ? 'mem.types.hint' : 'mem.types.none')}</p>
  {:catch error}<Refusal problem={problemOf(error)} />{/await}
</div>

<style>
  .check {
    display: flex;
  }
  p {
    margin-block: 0;
  }
</style>
