<!-- Offers a subscriber, or somebody on the waitlist, seats that staff choose. -->
<script lang="ts">
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import Refusal from '../Refusal.svelte';
  import ChooseSeats from './ChooseSeats.svelte';
  import { howOffered, obstacleOf } from './describe';
  import { offer, type Renewal, type Right, seatsOf } from './renewal';
  import { word } from 'texts:admin-renewal';

  let {
    right,
    renewal,
    ondone,
    onno,
  }: { right: Right; renewal: Renewal; ondone: () => Promise<void>; onno: () => void } = $props();
  const work = new Work();
  let chosen: string[] = $state([]);
  const count = $derived(right.seats.length || (right.wanted?.quantity ?? right.former?.length ?? 1));
</script>

<Confirm
  title={word('renew.reseat.title', { name: right.name })}
  titleId="reseat-title"
  does={word('renew.reseat.do')}
  ready={chosen.length === count}
  busy={work.busy}
  onyes={() => work.do(() => offer(right.id, { places: chosen }).then(ondone))}
  {onno}
>
  {#if seatsOf(right)}<p>{word('renew.now', { seats: seatsOf(right) })} {obstacleOf(right)}</p>{/if}
  <ChooseSeats subscription={right.package} {count} bind:chosen />
  <p class="dim">{howOffered(right, renewal)}</p>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
