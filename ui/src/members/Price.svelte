<script lang="ts">
  import { money } from '../i18n/format';
  import Filled from '../parts/Filled.svelte';
  import type { PricedScheme } from './api';
  import { tell } from './words';

  let { scheme }: { scheme: PricedScheme } = $props();
</script>

<Filled text={tell('scheme.price', { n: scheme.months ?? 12 })} price={money(scheme.price, true)} />
