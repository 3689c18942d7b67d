<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import type { PricedScheme } from '$domain/memberships/membership-api';
  import { t } from 'texts:members';

  let { scheme }: { scheme: PricedScheme } = $props();
</script>

<Filled text={t('members.scheme.price', { n: scheme.months ?? 12 })} price={money(scheme.price, true)} />
