<!-- Gives a customer a membership without payment. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '../../api/client';
  import { say } from '../../i18n/words.svelte';
  import { Work } from '../../parts/work.svelte';
  import { calendarDay } from '../books/format';
  import Confirm from '../Confirm.svelte';
  import { type Customer, customerName } from '../customers/customer';
  import { Once } from '../kit/once';
  import Refusal from '../Refusal.svelte';
  import { benefitsOf } from './benefits';
  import type { Scheme } from './read';
  import { word } from 'texts:admin-memberships';

  type Props = { customer: Customer; schemes: Scheme[]; ondone: () => unknown; onno: () => void };
  let { customer, schemes, ondone, onno }: Props = $props();
  const [work, once] = [new Work(), new Once()];
  let id = $state(untrack(() => schemes[0]?.id ?? ''));
  let day = $state('');
  const scheme = $derived(schemes.find((one) => one.id === id));
  const until = $derived(customer.memberships?.find((badge) => badge.scheme === id)?.valid_until);

  async function grant(): Promise<void> {
    const body = { scheme: id, customer: customer.id, valid_until: day || undefined };
    await once.send((headers) => given(client.POST('/api/v1/memberships', { headers, body })));
    await ondone();
  }
</script>

<Confirm
  title={word('mem.grant.title', { name: customerName(customer) })}
  does={word('mem.grant.do')}
  busy={work.busy}
  onyes={() => work.do(grant)}
  {onno}
>
  <label class="field">
    <span>{word('mem.scheme')}</span>
    <select bind:value={id}>
      {#each schemes as one (one.id)}<option value={one.id}>{one.name}</option>{/each}
    </select>
    {#if scheme}<span class="hint">{benefitsOf(scheme)}</span>{/if}
  </label>
  <label class="field">
    <span>{word('mem.last_day')} <span class="dim">{say('optional')}</span></span>
    <input type="date" min={until} max="9999-12-31" bind:value={day} />
    <span class="hint">{word('mem.grant.months', { n: scheme?.months ?? 12 })}</span>
  </label>
  <p>
    {until ? word('mem.grant.after', { day: calendarDay(until) }) : word('mem.grant.now')}
    {#if customer.emails.length}{word('mem.grant.card')}{/if}
  </p>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
