<!-- Calls dates off or postpones them: first it says how many people and how much money that concerns, and what they will read. -->
<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import { type Problem, problemOf } from '../../api/problem';
  import { dayShort, money, sum, time as clock } from '../../i18n/format';
  import { language } from '../../i18n/words.svelte';
  import Exact from '../../parts/Exact.svelte';
  import Confirm from '../Confirm.svelte';
  import Refusal from '../Refusal.svelte';
  import { each } from './changing';
  import { startAfter } from './patches';
  import type { Listed } from './reading';
  import type { Stopping } from './stopping';
  import { daysBetween, wallOf } from '../wall';
  import { word } from './words';

  /** Bind `reason` and `refund` to keep them across a reload. */
  type Props = { what: Stopping['kind']; dates: Listed[]; reason?: string; refund?: 'all' | 'fees' | 'later'; busy?: boolean; done?: number; onyes: (dates: Listed[], stopping: Stopping) => void; onno: () => void };
  let { what, dates, reason = $bindable(''), refund = $bindable('all'), busy = false, done = 0, onyes, onno }: Props = $props();

  // The question is asked anew each time.
  // svelte-ignore state_referenced_locally
  const first = dates[0];
  const [day0 = '', time0 = ''] = wallOf(first?.starts_at ?? '', first?.zone ?? 'UTC').split('T');
  // Those that are postponed already wait for a new date.
  // svelte-ignore state_referenced_locally
  let known = $state(dates.every((of) => of.state === 'postponed'));
  let [day, time] = $state([day0, time0]);
  let people: number | undefined = $state();
  let mail: Schemas['TemplatePreview'] | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();

  const sold = $derived(dates.filter((of) => of.places.sold));
  const tickets = $derived(sold.reduce((n, of) => n + of.places.sold, 0));
  const taken = $derived(dates.flatMap((of) => (of.takings?.amount ? [of.takings] : [])));
  const paid = $derived([...new Set(taken.map((of) => of.currency))].map((currency) => money(sum(taken.filter((of) => of.currency === currency), currency))).join(' + '));
  const back = $derived(what === 'cancelled' && refund === 'all' && paid);
  const moves = $derived(what === 'postponed' && known);
  const about = $derived(moves ? 'moved' : what);
  const number = (n: number) => new Intl.NumberFormat(language()).format(n);
  const does = $derived(back ? word('dates.stop.refund', { price: back }) : word(moves ? 'dates.stop.moved' : `dates.stop.${what}`, { n: dates.length }));

  async function count(): Promise<void> {
    problem = undefined;
    try {
      const all = await each(sold, (of) => given(client.GET('/api/v1/showtimes/{showtime}/audience', { params: { path: { showtime: of.id } } })));
      people = all.reduce((n, of) => n + of.people, 0);
    } catch (error) {
      problem = problemOf(error);
    }
  }
  $effect(() => void count());
  /** The e-mail as one of those who have tickets would get it. */
  async function read(occasion: string): Promise<void> {
    const [of] = sold;
    if (!of) return;
    try {
      const { items: [order] } = await given(client.GET('/api/v1/orders', { params: { query: { showtime: of.id, limit: 1 } } }));
      const path = { organization: of.organization, occasion, language: language() };
      const found = await given(client.GET('/api/v1/organizations/{organization}/templates/{occasion}/{language}/preview', { params: { path, query: order ? { order: order.id } : {} } }));
      if (occasion === about) mail = found;
    } catch (error) {
      problem = problemOf(error);
    }
  }
  let reads = $state(false);
  $effect(() => {
    if (reads) void read(about);
  });

  const yes = () => {
    const stopping: Stopping = { kind: what, reason: reason.trim() };
    if (moves) stopping.starts = Object.fromEntries(dates.map((of) => [of.id, startAfter(of, daysBetween(day0, day), dates.length === 1 ? time : undefined)]));
    if (what === 'cancelled' && refund !== 'later' && tickets) stopping.refund = { keep_fees: refund === 'fees', reason: stopping.reason };
    onyes(dates, stopping);
  };
</script>

<Confirm title={word(moves ? 'dates.stop.moved' : `dates.stop.${what}`, { n: dates.length })} {does} {busy} grave={what === 'cancelled'} ready={(people !== undefined || !sold.length) && (!moves || (!!day && !!time && (day !== day0 || time !== time0)))} onyes={yes} {onno}>
  <dl class="figures" data-people={people}>
    <div><dt>{word('dates.tickets')}</dt><dd data-tickets>{number(tickets)}</dd></div>
    {#if tickets}
      <div><dt>{word('dates.paid')}</dt><dd data-paid><Exact text={paid || '–'} /></dd></div>
      <div><dt>{word('dates.people')}</dt><dd>{people === undefined ? '…' : number(people)}</dd></div>
    {/if}
  </dl>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex: a long list must scroll by keyboard -->
  <ul class="plain small" role="list" tabindex="0" aria-label={word('dates')}>
    {#each dates as of (of.id)}<li><strong>{dayShort(of.starts_at, of.zone ?? 'UTC')}, <Exact text={clock(of.starts_at, of.zone ?? 'UTC')} /></strong> {of.title}</li>{/each}
  </ul>
  {#if problem}<Refusal {problem} retry={people === undefined ? count : undefined} />{/if}
  {#if what === 'postponed'}
    <fieldset><legend>{word('dates.new')}</legend>
      <label class="check"><input type="radio" name="new" checked={!known} onchange={() => (known = false)} />{word('dates.new.open')}</label>
      <label class="check"><input type="radio" name="new" checked={known} onchange={() => (known = true)} />{word('dates.new.known')}</label></fieldset>
    {#if known}
      <div class="fields"><label class="field"><span>{word(dates.length > 1 ? 'dates.new.first' : 'dates.new.day')}</span><input type="date" required bind:value={day} />{#if dates.length > 1}<span class="hint">{word('dates.new.others')}</span>{/if}</label>
        {#if dates.length === 1}<label class="field"><span>{word('dates.at')}</span><input type="time" required bind:value={time} /></label>{/if}</div>
    {/if}
  {/if}
  <label class="field"><span>{word('dates.reason')}</span><input maxlength="400" bind:value={reason} /><span class="hint">{word('dates.reason.hint')}</span></label>
  {#if what === 'cancelled' && tickets}
    <label class="field"><span>{word('dates.refund')}</span><select bind:value={refund}>{#each ['all', 'fees', 'later'] as const as one (one)}<option value={one}>{word(`dates.refund.${one}`)}</option>{/each}</select><span class="hint">{word('dates.refund.hint')}</span></label>
  {/if}
  {#if tickets}
    <p>{word(`dates.mail.${about}`)}</p>
    <details bind:open={reads}><summary>{word('dates.mail.read')}</summary>
      {#if mail}<p><strong><Exact text={mail.subject} /></strong></p><pre translate="no">{mail.text}</pre>{:else if !problem}<p>…</p>{/if}
      <p class="small"><a href="/admin/messages">{word('dates.mail.change')}</a></p></details>
  {/if}
  {#if what === 'cancelled'}<p><strong>{word('dates.final')}</strong></p>{/if}
  {#if busy}<p role="status">{word('dates.doing', { done, n: dates.length })}</p>{/if}
</Confirm>

<style>
  legend { padding: 0; margin-block-end: var(--s1); font-size: var(--t-xs); font-weight: 600; }
  .figures { margin: 0; }
  .figures dd { font-size: var(--t-l); overflow-wrap: anywhere; }
  ul { max-block-size: 8rem; overflow-y: auto; }
  pre { margin: 0; padding: var(--s3); max-block-size: 14rem; overflow: auto; background: var(--soft); border-radius: var(--r-control); font-size: var(--t-xs); white-space: pre-wrap; overflow-wrap: anywhere; }
  summary { min-block-size: var(--item); align-content: center; cursor: pointer; color: var(--accent); }
</style>
