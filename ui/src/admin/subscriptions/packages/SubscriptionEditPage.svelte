<!-- Loads what the form for a subscription needs: the subscription, unless it is new, and the performances to choose from. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { readOffer } from '$domain/subscriptions/offer';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { every, type Listed } from '$admin/shared/showtimes/programme';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { t } from 'texts:admin';
  import SubscriptionFormPage from './SubscriptionFormPage.svelte';

  let { id }: { id: string | undefined } = $props();
  const page = Query.of(async () => {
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
    return { saved, last, programme: all.filter((one) => isOffered(one) || saved?.showtimes.includes(one.id)) };
  });
</script>

{#if page.problem}<Head title={t('nav.packages')} />{/if}
<Loaded of={page}>
  {#snippet children(loaded)}<SubscriptionFormPage {...loaded} />{/snippet}
</Loaded>
