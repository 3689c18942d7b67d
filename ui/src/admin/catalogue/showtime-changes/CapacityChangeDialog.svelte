<!-- Changes how many people a performance admits without seats, by moving it to a version of its plan. -->
<script lang="ts">
  import { onDestroy, onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { grouped } from '$lib/components/group-by';
  import { Work } from '$lib/components/work.svelte';
  import { Latest } from '$admin/kit/latest';
  import { PLAN_PLACES_MAX } from '$admin/kit/limits';
  import Refusal from '$admin/kit/Refusal.svelte';
  import ChangePreviewDialog from './ChangePreviewDialog.svelte';
  import { type Edit, type Row, rowsForPlan } from './preview-rows';
  import { t } from 'texts:admin-changes';

  type Props = { showtimes: Schemas['Showtime'][]; ondone: (changed: Row[]) => unknown; onclose: () => void };
  let { showtimes, ondone, onclose }: Props = $props();
  const TYPING_PAUSE_MS = 600;

  const work = new Work();
  let areas: { plan: string; id: string; name: string; capacity: number }[] = $state.raw([]);
  let seatsMax = $state(1);
  let edits: Edit[] | undefined = $state.raw();
  /** The new capacities by the name of their area. */
  const wanted: Record<string, number | null> = $state({});
  /** The versions that were created for the preview and that no performance has got. */
  let spare: string[] = [];
  const latest = new Latest();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let queue = Promise.resolve();

  const load = () =>
    work.do(async () => {
      const found = [];
      for (const plan of new Set(showtimes.flatMap((one) => one.plan ?? []))) {
        const geometry = await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan } } }));
        found.push(...geometry.areas.filter((area) => area.capacity).map((area) => ({ ...area, plan })));
        seatsMax = Math.max(seatsMax, geometry.places.length);
      }
      areas = found;
    });
  onMount(load);

  async function prepare(signal: AbortSignal): Promise<void> {
    const versions: Record<string, string> = {};
    for (const [plan, own] of grouped(
      areas.filter(({ name }) => wanted[name]),
      (area) => area.plan,
    )) {
      if (signal.aborted) return;
      const body = { areas: own.map(({ id, name }) => ({ area: id, quantity: wanted[name] ?? 0 })) };
      const request = client.POST('/api/v1/plans/{plan}/capacity', { params: { path: { plan } }, body });
      versions[plan] = (await given(request)).id ?? plan;
      if ((await request).response.status === 201) spare.push(versions[plan]);
    }
    if (signal.aborted) return;
    // Fewer places are intended here, so that warning leaves nothing out.
    edits = showtimes.flatMap(({ id, plan }) =>
      plan && versions[plan] ? { id, patch: { plan: versions[plan] }, seen: { plan }, include: true } : [],
    );
  }

  function typed(): void {
    const [signal, values] = [latest.start(), Object.values(wanted).filter((value) => typeof value === 'number')];
    clearTimeout(timer);
    edits = undefined;
    if (!values.length || values.some((value) => !Number.isInteger(value) || value < 1 || value > PLAN_PLACES_MAX))
      return;
    timer = setTimeout(() => (queue = queue.then(() => work.do(() => prepare(signal)))), TYPING_PAUSE_MS);
  }

  function done(rows: Row[]): unknown {
    const changed = new Set(rows.map(({ id }) => id));
    spare = spare.filter((plan) => !edits?.some(({ id, patch }) => changed.has(id) && patch.plan === plan));
    return ondone(rows);
  }

  onDestroy(async () => {
    latest.cancel();
    await queue;
    await Promise.allSettled(
      spare.map((plan) => client.DELETE('/api/v1/plans/{plan}', { params: { path: { plan } } })),
    );
  });
</script>

<ChangePreviewDialog
  title={t('change.ask.capacity')}
  {edits}
  intended="fewer_places"
  partSize={rowsForPlan(seatsMax)}
  action={(n) => t('change.yes', { n })}
  ondone={done}
  {onclose}
>
  <div class="fields">
    {#each grouped(areas, (area) => area.name) as [name, alike] (name)}
      <label class="field">
        <span>{name}</span>
        <input type="number" min="1" max={PLAN_PLACES_MAX} bind:value={wanted[name]} oninput={typed} />
        <span class="hint">
          {t('change.capacity.now', { numbers: [...new Set(alike.map((area) => area.capacity))].join(', ') })}
        </span>
      </label>
    {/each}
  </div>
  {#if work.problem}<Refusal problem={work.problem} retry={areas.length ? typed : load} />{/if}
</ChangePreviewDialog>
