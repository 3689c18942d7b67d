<!-- What stands in the way of buying, what is held already, and what somebody else was faster to take. -->
<script lang="ts">
  import type { Schemas } from '../api/client';
  import { minutes } from '../api/clock';
  import { now } from '../api/now.svelte';
  import type { Problem } from '../api/problem';
  import { sells } from '../api/sells.svelte';
  import { day, time } from '../i18n/format';
  import { say } from '../i18n/words.svelte';
  import Exact from '../parts/Exact.svelte';
  import Filled from '../parts/Filled.svelte';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import WaitlistLink from '../parts/WaitlistLink.svelte';
  import { inWords } from '../show/rows';
  import type { Line } from './cart';

  type Props = {
    showtime: Schemas['Showtime']; selling: boolean; soldOut: boolean; busy: boolean; most: number; refusal: Problem | undefined;
    /** What the visitor holds, and for how long yet. */
    held: Schemas['Hold'] | undefined; heldFor: number; onrelease: () => void;
    /** What was lost, and how many would be looked for instead. */
    lost: Line[]; instead: number; onsimilar: () => void; onrepair: () => void;
  };
  let { showtime, selling, soldOut, busy, most, refusal, held, heldFor, onrelease, lost, instead, onsimilar, onrepair }: Props = $props();
  const zone = $derived(showtime.zone ?? 'UTC');
</script>

{#if !sells()}<div class="note bad" role="status" data-sells="no"><h2>{say('problem.no-majority')}</h2><p>{say('look.not.buy')}</p></div>
{:else if !selling}<div class="note warn"><h2>{#if showtime.state === 'on_sale' && showtime.on_sale_from && Date.parse(showtime.on_sale_from) > now()}<Filled text={say('state.soon')} when="{day(showtime.on_sale_from, zone)}, {time(showtime.on_sale_from, zone)}" />{:else}{say('notselling')}{/if}</h2><p>{say('look.only')}</p></div>
{:else if soldOut}<div class="note warn" data-sold-out><h2>{say('state.soldout')}</h2><WaitlistLink {showtime} others /></div>{/if}
{#if held}
  <div class="note held"><span><Filled text={say('held.title', { n: held.places.length + (held.areas ?? []).reduce((n, a) => n + a.quantity, 0) })} time={minutes(heldFor)} /></span><button class="button quiet small" type="button" onclick={onrelease}>{say('held.back')}</button></div>
{/if}
{#if lost.length}
  <div class="note warn" role="alert"><h2>{say('lost.title', { n: lost.length })}</h2><p><Exact text={inWords(lost.map((line) => line.label)).join('; ')} /></p><button class="button small" type="button" disabled={busy} onclick={onsimilar}>{say('lost.similar', { n: instead })}</button></div>
{/if}
{#if refusal?.code === 'orphan-seat'}
  <div class="note warn" role="alert"><h2>{say('problem.orphan-seat')}</h2>
    {#if refusal.suggestion?.length}<p>{say('orphan.instead')} <Exact text={inWords(refusal.suggestion.map((p) => p.label)).join('; ')} /></p><button class="button small" type="button" onclick={onrepair}>{say('orphan.repair')}</button>{:else}<p>{say('orphan.more')}</p>{/if}</div>
{:else if refusal?.code === 'too-many-places'}
  <div class="note warn" role="alert"><h2>{say('max.reached', { n: refusal.max ?? most })}</h2></div>
{:else if refusal && !(refusal.code === 'seats-taken' && lost.length)}
  <ProblemBox problem={refusal} />
  {#if refusal.code === 'not-enough-places'}<WaitlistLink {showtime} />{/if}
{/if}

<style>
  .held { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: 0 var(--s4); padding-block: var(--s2) 0; font-size: var(--t-s); }
</style>
