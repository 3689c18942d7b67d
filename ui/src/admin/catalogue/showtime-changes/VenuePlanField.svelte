<!-- Chooses a seating plan of any venue for performances to move to. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { offeredPlans } from '$admin/catalogue/showtimes/offered-plans';
  import { plansOf } from '$admin/catalogue/showtimes/reading';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin-changes';

  let { plan = $bindable(), showtimes }: { plan: string; showtimes: Schemas['Showtime'][] } = $props();

  async function readVenues(organization: string) {
    const venues = await every((query) =>
      given(client.GET('/api/v1/venues', { params: { query: { ...query, organization } } })),
    );
    const others = venues.filter(({ id }) => showtimes.some((one) => one.venue !== id));
    const withPlans = async ({ id, name }: Schemas['Venue']) => ({
      id,
      name,
      plans: offeredPlans((await plansOf(id)).toReversed(), [], []),
    });
    return (await Promise.all(others.map(withPlans))).filter(({ plans }) => plans.length);
  }
  const venues = new Query(() => showtimes[0]?.organization ?? '', readVenues);
</script>

{#if venues.problem}
  <Refusal problem={venues.problem} retry={() => venues.reload()} />
{:else if venues.value?.length === 0}
  <p class="note">{t('change.venue.none')} <a href="/admin/venues">{t('change.venue.add')}</a></p>
{:else}
  <div class="fields">
    <label class="field">
      <span>{t('change.venue')}</span>
      <select required bind:value={plan}>
        {#each venues.value ?? [] as { id, name, plans } (id)}
          {#each plans as one (one.id)}<option value={one.id}>{name}: {one.name}</option>{/each}
        {/each}
      </select>
      <span class="hint">{t('change.venue.hint')}</span>
    </label>
  </div>
{/if}
