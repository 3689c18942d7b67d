<!-- Moves performances to a plan. Only those on its earlier versions are included to begin with. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import ChangeDoneNotice from '$admin/catalogue/showtime-changes/ChangeDoneNotice.svelte';
  import { type Edit, editOf, type Row } from '$admin/catalogue/showtime-changes/preview-rows';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { playing } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import SeatingPlanMoveDialog from './SeatingPlanMoveDialog.svelte';
  import { plansOf } from './trial.svelte';
  import { t } from 'texts:admin-venues';

  let { id }: { id: string } = $props();
  const work = new Work();
  let plan: Schemas['Plan'] | undefined = $state.raw();
  let edits: Edit[] | undefined = $state.raw();
  let changed: Row[] | undefined = $state.raw();

  const load = () =>
    work.do(async () => {
      plan = await given(client.GET('/api/v1/plans/{plan}', { params: { path: { plan: id } } }));
      const { venue, name } = plan;
      const [plans, dates] = await Promise.all([plansOf(venue), playing({ venue })]);
      const earlier = plans
        .slice(plans.findIndex((one) => one.id === id) + 1)
        .filter((one) => one.name === name && !one.capacity_of);
      edits = dates
        .filter(({ showtime }) => showtime.plan !== id)
        .map(({ showtime }) => ({
          ...editOf(showtime, { plan: id }),
          include: earlier.some((one) => one.id === showtime.plan) ? undefined : false,
        }))
        .sort((a, b) => Number(a.include === false) - Number(b.include === false));
    });
  onMount(load);
</script>

<Head title={t('venues.move.to', { name: plan?.name ?? '' })} back={{ href: '/admin/venues', name: t('venues') }} />
{#if work.problem}<Refusal problem={work.problem} retry={load} />
{:else if changed}
  <ChangeDoneNotice rows={changed} />
  <a class="button" href="/admin/venues">{t('venues.all')}</a>
{:else if plan && edits?.length}
  <SeatingPlanMoveDialog
    {plan}
    {edits}
    lead={t('venues.move.lead')}
    ondone={(rows) => (changed = rows)}
    onclose={() => go('/admin/venues')}
  />
{:else if edits}
  <div class="card empty">
    <h2>{t('venues.move.none')}</h2>
    <p>{t('venues.move.none.more')}</p>
    <a class="button" href="/admin/venues">{t('venues.all')}</a>
  </div>
{:else}
  <div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{/if}
