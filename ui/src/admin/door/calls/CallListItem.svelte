<!-- One order or reservation on the list of people to ring. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { dayShort, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { outcomesInWords } from './outcomes';
  import PhoneLink from './PhoneLink.svelte';
  import { t } from 'texts:admin-calls';

  type Props = { call: Schemas['Call']; zone: string; ontick?: ((box: HTMLInputElement) => void) | undefined };
  let { call, zone, ontick }: Props = $props();
  const name = $derived(call.name || t('calls.nameless'));
  const decided = $derived(call.outcomes.filter(({ outcome }) => outcome !== 'undecided'));
</script>

<li data-call={call.status}>
  <div>
    {#if ontick}
      <label class="check">
        <input type="checkbox" checked={!!call.rung_at} onchange={({ currentTarget }) => ontick(currentTarget)} />
        <strong>{name}</strong>
      </label>
    {:else}<strong>{name}</strong>{/if}
    {#if call.rung_at}
      {const when = $derived(`${dayShort(call.rung_at, zone)}, ${time(call.rung_at, zone)}`)}
      <span class="small dim">
        <Filled text={t(call.rung_by ? 'calls.rung.by' : 'calls.rung')} name={call.rung_by ?? ''} {when} />
      </span>
    {/if}
  </div>
  <div>
    {#each call.phones as typed (typed)}<PhoneLink {typed} />{:else}
      {#if call.email}<a href="mailto:{call.email}">{call.email}</a>{/if}
    {/each}
  </div>
  <div>
    <span>
      {t('places.n', { n: call.places })} ·
      {#if call.booking_reference}<a href="/admin/order/{call.id}"><Exact text={call.booking_reference} /></a>
      {:else if call.customer}<a href="/admin/customer/{call.customer}">{t('calls.reservation')}</a>
      {:else}{t('calls.reservation')}{/if}
    </span>
    {#if call.new_places}<span><Filled text={t('calls.new_places')} places={call.new_places.join('; ')} /></span>{/if}
    {#if decided.length}<span class="small dim">{outcomesInWords(decided)}</span>{/if}
    {#if call.note}<span class="small dim">{call.note}</span>{/if}
  </div>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 11rem), 1fr));
    gap: var(--s1) var(--s4);
    align-items: center;
    padding: var(--s2) var(--s4);
    border-block-start: 1px solid var(--hair);
    overflow-wrap: anywhere;
    break-inside: avoid;
  }
  div {
    display: grid;
    justify-items: start;
  }
  a {
    text-decoration: underline;
  }
</style>
