<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import type { PricedScheme } from '$domain/memberships/membership-api';
  import { tell } from '$domain/memberships/membership-text';

  let { scheme }: { scheme: PricedScheme } = $props();
</script>

<Filled text={tell('scheme.price', { n: scheme.months ?? 12 })} price={money(scheme.price, true)} />
