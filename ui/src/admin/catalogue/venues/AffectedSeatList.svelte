<!-- Shows which seats keep a performance from moving to a plan, or would be renamed by it. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import type { Mark } from './plan-canvas';
  import SeatingPlanPreview from './SeatingPlanPreview.svelte';
  import { t } from 'texts:admin-venues';

  let { showtime, plan }: { showtime: string; plan: string } = $props();
  const work = new Work();
  let move: Schemas['PlanMove'] | undefined = $state.raw();
  let geometry: Schemas['Geometry'] | undefined = $state.raw();

  const seats = $derived(!move ? [] : move.possible ? move.moved : [...move.lost, ...move.repriced]);
  const marks = $derived.by(() => {
    const numbers = new Map(geometry?.places.map((place, number) => [place.id, number]));
    return new Map(
      seats.flatMap((seat): [number, Mark][] => {
        const number = numbers.get((move?.possible ? seat.to : seat.id) ?? '');
        return number === undefined
          ? []
          : [[number, move?.possible ? 'chosen' : move?.lost.includes(seat) ? 'wrong' : 'odd']];
      }),
    );
  });

  const load = () =>
    work.do(async () => {
      const params = { path: { showtime } };
      move = (await given(
        client.POST('/api/v1/showtimes/{showtime}/plan', { params, body: { plan, dry_run: true } }),
      )) as Schemas['PlanMove'];
      // Seats that are in the way may only exist on the old plan.
      const shown = move.possible ? plan : (await given(client.GET('/api/v1/showtimes/{showtime}', { params }))).plan;
      geometry = await given(
        client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: shown ?? plan } } }),
      );
    });
</script>

<details ontoggle={(event) => event.currentTarget.open && load()}>
  <summary>{t('venues.seats.show')}</summary>
  {#if work.problem}<Refusal problem={work.problem} retry={load} />
  {:else if move && geometry}
    {#if move.areas.length}<p>
        {t('venues.lost.areas', { names: move.areas.map(({ label }) => label).join(', ') })}
      </p>{/if}
    {#if seats.length}
      <p>{t(move.possible ? 'venues.on.new' : 'venues.on.old')}</p>
      <SeatingPlanPreview plan={geometry} name={geometry.name} {marks} legend={false} />
      <ul class="plain">
        {#each seats as seat (seat.id)}
          <li>
            {seat.label}{move.possible && seat.to_label !== seat.label ? ` → ${seat.to_label}` : ''}
            <span class="dim">{t(`venues.was.${seat.state as 'held' | 'sold' | 'blocked'}`)}</span>
          </li>
        {/each}
      </ul>
    {:else if move.possible}<p>{t('venues.seats.same')}</p>{/if}
  {/if}
</details>

<style>
  details[open] {
    --drawing: 20rem;
    flex-basis: 100%;
    min-inline-size: 0;
  }
  summary {
    min-block-size: var(--item);
    align-content: center;
    color: var(--accent);
    font-weight: 550;
    cursor: pointer;
  }
  ul {
    columns: 16rem;
    margin-block: var(--s2);
  }
</style>
