<!-- Loads what the form for a subscription needs: the subscription, unless it is new, and the performances to choose from. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { now } from '$lib/api/now.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { readOffer } from '$domain/subscriptions/offer';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { every, type Listed } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin';
  import SubscriptionFormPage from './SubscriptionFormPage.svelte';
  import type { Subscription } from '$admin/shared/subscriptions/subscription';

  let { id }: { id: string | undefined } = $props();
  const work = new Work();
  let loaded: { saved: Subscription | undefined; last: Subscription | undefined; programme: Listed[] } | undefined =
    $state.raw();

  const load = () =>
    work.do(async () => {
      const saved = id ? await readOffer(id) : undefined;
      const after = !id && new URLSearchParams(here.query).get('after');
      const last = after ? await readOffer(after) : undefined;
      const first = Math.min(now(), ...(saved?.dates ?? []).map(({ starts_at }) => Date.parse(starts_at)));
      const isOffered = ({ id, starts_at, state, timed_entry }: Listed) =>
        !last?.showtimes.includes(id) &&
        Date.parse(starts_at) > now() &&
        !timed_entry &&
        state !== 'cancelled' &&
        state !== 'postponed';
      const all = await every({ from: new Date(first).toISOString() });
      loaded = { saved, last, programme: all.filter((one) => isOffered(one) || saved?.showtimes.includes(one.id)) };
    });
  onMount(load);
</script>

{#if loaded}<SubscriptionFormPage {...loaded} />
{:else if work.problem}
  <Head title={t('nav.packages')} />
  <Refusal problem={work.problem} retry={load} />
{:else}<div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>{/if}
