<!-- Warns if customers cannot pay online for these performances, all of which cost money. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { dayAndTime } from '$lib/i18n/format';
  import { Query } from '$admin/kit/query.svelte';
  import { countTooSoon, readCutOff } from '$admin/shared/payments/transfer-cut-off';
  import { method } from '$admin/shared/payments/method';
  import { organization } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-event';

  let { dates }: { dates: Schemas['Showtime'][] } = $props();
  const cutOff = new Query(() => !method.name || undefined, readCutOff);
  const days = $derived(cutOff.value ?? 0);
  const soon = $derived(dates.filter((date) => countTooSoon([date], days, now())));
  const n = $derived(soon.length);
  const [first] = $derived([...soon].sort((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at)));
  const house = new Query(
    () => (n ? organization() : undefined),
    (id) => given(client.GET('/api/v1/organizations/{organization}', { params: { path: { organization: id } } })),
  );
  const lacksContact = $derived(house.value && !(house.value.phone || house.value.seller?.phone || house.value.email));
</script>

{#if method.isMissing && dates.length}<p class="note warn" data-no-payment>{t('event.publish.no_payment')}</p>
{:else if first}<p class="note warn" data-too-soon>
    {t('event.publish.too_soon', { n, days, when: dayAndTime(first.starts_at, first.zone ?? 'UTC') })}
    {#if lacksContact}{t('event.publish.no_contact')}{/if}
  </p>{/if}
