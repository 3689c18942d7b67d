<!-- Below the waiting room: what is left, taking one's place along, the members' code, and the draw. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { problemOf, told } from '$lib/api/problem';
  import { money } from '$lib/i18n/format';
  import { copy } from '$lib/components/copy';
  import Exact from '$lib/components/Exact.svelte';
  import { listed } from '$domain/seat-map/tiers';
  import type { Place, Queue } from './place.svelte';
  import { tell } from 'texts:queue';

  let { showtime, queue, place }: { showtime: Schemas['Showtime']; queue: Queue; place: Place } = $props();
  const { id } = $derived(showtime);
  const prices = $derived(new Map(listed(showtime).map(({ name, types }) => [name, types[0]?.total])));
  const ticket = $derived(queue.state !== 'sold_out' && queue.ticket && ['gathering', 'waiting'].includes(queue.ticket.state) ? queue.ticket : undefined);
  let copied = $state(false);
  let code = $state('');
  let wrong = $state('');
  let busy = $state(false);

  async function share(): Promise<void> {
    const link = `${location.origin}/q/${id}#${ticket?.token}`;
    copied = await copy(link);
    if (!copied) prompt(tell('place.copy'), link);
  }
  async function useCode(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    [busy, wrong] = [true, ''];
    await place.join(code.trim()).catch((error: unknown) => (wrong = problemOf(error).pointer === '/code' ? tell('code.wrong') : told(problemOf(error))));
    busy = false;
  }
</script>

<section>
  <h2>{tell('queue.options')}</h2>
  <ul class="plain">
    {#each queue.tiers as tier, nth (nth)}{@const price = prices.get(tier.name)}<li data-left={tier.free}><strong>{tier.name}{#if price}, <Exact text={money(price, true)} />{/if}</strong>: {tier.free ? tell('left.free', { n: tier.free }) : tell('left.none')}{#if tier.held}<span class="dim">{', '}{tell('left.held', { n: tier.held })}</span>{/if}</li>{/each}
  </ul>
</section>
{#if ticket}
  <section data-number={ticket.number} data-line={ticket.line}>
    <h2>{ticket.place ? tell('place.is', { n: ticket.place }) : tell('place.own')}</h2>
    <p>{#if ticket.line === 'members'}<strong>{tell('place.member')}</strong>{' '}{/if}{tell('place.lead')}</p>
    <button class="button small" type="button" aria-live="polite" onclick={share}>{tell(copied ? 'place.copied' : 'place.copy')}</button>
  </section>
  {#if queue.takes_code && ticket.line !== 'members'}
    <form class="stack" onsubmit={useCode}>
      <h2>{tell('code')}</h2>
      <label class="field"><span>{tell('code.label')}</span><input required maxlength="64" autocomplete="off" autocapitalize="characters" aria-invalid={!!wrong} bind:value={code} />{#if wrong}<span class="wrong" role="alert">{wrong}</span>{/if}</label>
      <button class="button small" disabled={busy}>{tell('code.use')}</button>
    </form>
  {/if}
{/if}
<section>
  <h2>{tell('fair')}</h2>
  <p>{tell('fair.lead')}</p>
  <details>
    <summary>{tell('fair.how')}</summary>
    <p>{tell('fair.more')}</p>
    <p class="small dim hash"><Exact text={queue.draw.seed_hash} /></p>
    <a href="/q/{id}?draw" target="_blank">{tell('fair.check')}</a>
  </details>
</section>

<style>
  .hash { overflow-wrap: anywhere; }
</style>
