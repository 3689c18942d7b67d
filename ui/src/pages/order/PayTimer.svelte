<!-- The basket's timer, for the time that is left to pay for an order by card. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { Schemas } from '../../api/client';
  import { cluster } from '../../api/clock';
  import type { TimedBasket } from '../../basket/timed';
  import Timer from '../../basket/Timer.svelte';
  import { say } from 'texts:order';

  type Props = {
    order: Schemas['Order'];
    until: string;
    load: () => Promise<void>;
    warning: NonNullable<ComponentProps<typeof Timer>['warning']>;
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

<Timer {basket} {warning} label={say('order.timer')} />
