<!-- A plan that the venue has from now on, or had already, and what may come next. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { isNew } from '$admin/shared/showtimes/programme';
  import { organization } from '$admin/shared/session/session.svelte';
  import { word } from './words';

  type Props = { plan: Schemas['Plan']; known: boolean; onmore: () => void };
  let { plan, known, onmore }: Props = $props();
  /** Where one goes on: to a new event, unless the first one of a house without dates waits for this plan. */
  let ways: { fresh: boolean; event?: string | undefined } | undefined = $state.raw();
  async function look(): Promise<typeof ways> {
    if (!(await isNew())) return { fresh: false };
    const of = organization();
    const { items } = await given(client.GET('/api/v1/events', { params: { query: { limit: 1, ...(of ? { organization: of } : {}) } } }));
    return { fresh: true, event: items[0]?.id };
  }
  onMount(async () => (ways = await look().catch(() => ({ fresh: false }))));
</script>

<div class="card">
  <div class="empty" role="status" data-stored={plan.id}>
    <h2>{word(known ? 'venues.known' : 'venues.stored', { name: plan.name })}</h2>
    <p>{word('venues.stored.more', { n: plan.places })}</p>
    {#if ways}<div class="row next"><a class="button main" href={ways.event ? `/admin/dates/${ways.event}` : '/admin/event/new'}>{word(ways.event ? 'venues.event.dates' : 'venues.event')}</a><a class="button" href="/admin/plan/{plan.id}">{word('venues.edit')}</a>{#if !ways.fresh}<a class="button" href="/admin/plan-move/{plan.id}">{word('venues.move')}</a>{/if}</div>{/if}
    <div class="row next"><a class="button quiet" href="/admin/venues">{word('venues.all')}</a><button class="button quiet" type="button" onclick={onmore}>{word('venues.another')}</button></div>
  </div>
</div>

<style>
  .next { justify-content: center; }
</style>
