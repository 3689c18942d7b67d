<!-- The basket's timer, for the time that is left to pay for an order by card. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { cluster } from '$lib/api/clock';
  import type { TimedBasket } from '$domain/basket/hold-deadlines';
  import BasketTimer from '$shop/basket/BasketTimer.svelte';
  import { t } from 'texts:order';

  type Props = {
    order: Schemas['Order'];
    until: string;
    load: () => Promise<void>;
    warning: NonNullable<ComponentProps<typeof BasketTimer>['warning']>;
  };
  let { order, until, load, warning }: Props = $props();

  const basket: TimedBasket = {
    get timed() {
      const holdTimeMs = Date.parse(until) - Date.parse(order.placed_at);
      return [{ expiresAt: until, holdTimeMs, canExtend: false, hasSeats: false }];
    },
    clock: cluster,
    isChanging: false,
    load: () => load(),
    extend: () => Promise.resolve(undefined),
  };
</script>

<BasketTimer {basket} {warning} label={t('order.timer')} />
