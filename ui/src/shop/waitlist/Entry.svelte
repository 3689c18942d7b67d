<!-- One's place on a waitlist, from the link in the e-mail: to be confirmed, waiting, offered tickets, or over. It changes by itself. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import AskForLink from '$domain/account/SignInLinkForm.svelte';
  import { client, given, meta, type Schemas } from '$lib/api/client';
  import { Skew } from '$lib/api/clock';
  import { follow } from '$lib/api/follow';
  import { allWaiting, bearer, forget, forgetWaiting, holdToken, keepWaiting, ofHold, waitingTokenIn } from '$lib/api/kept';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { readShow, type Show } from '$shop/showtimes/show';
  import { type Entry, ofEntry, waitingFor } from '$lib/api/waitlist';
  import { say } from '$lib/i18n/words.svelte';
  import Halves from '$shop/showtimes/Halves.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { here, routeOf } from '$lib/navigation/router.svelte';
  import Ask from './Ask.svelte';
  import Options from './Options.svelte';
  import Related from './Related.svelte';
  import { formOf, wishesOf } from './wishes';
  import { tell } from 'texts:waitlist';

  let { id }: { id: string } = $props();
  /** Offers last long enough to be seen so late, in ms. */
  const [LOOK_FIRST, LOOK_LAST] = [2_000, 20_000];

  // The page is made anew for each place on a waitlist.
  // svelte-ignore state_referenced_locally
  const kept = allWaiting().find((one) => one.entry === id);
  /** What came with the address: from the e-mail, which alone confirms, or from another node's page. */
  let mailed = $state(waitingTokenIn(here.hash));
  const token = $derived(mailed ?? kept?.token ?? '');
  const skew = new Skew();
  let entry: Entry | undefined = $state.raw();
  let show: Show | undefined = $state.raw();
  let hold: Schemas['Hold'] | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  let form = $state(formOf({ quantity: 1 }, ''));
  let saved = $state(false);
  let leaving = $state(false);
  const work = new Work();
  const isOver = $derived(!!entry && ['claimed', 'left', 'over'].includes(entry.state));

  /** A token that does not confirm still shows how things stand. */
  const unlessRefused = (error: unknown) => {
    const { status } = problemOf(error);
    if (status < 400 || status >= 500) throw error;
  };
  async function load(): Promise<void> {
    if (!token) {
      problem = { code: 'not-found', status: 404 };
      return;
    }
    try {
      let read = await given(client.GET('/api/v1/waitlist/{entry}', ofEntry(id, token)));
      if (read.state === 'unconfirmed' && mailed) {
        await given(client.POST('/api/v1/waitlist/{entry}/confirmation', ofEntry(id, mailed))).catch(unlessRefused);
        read = await given(client.GET('/api/v1/waitlist/{entry}', ofEntry(id, mailed)));
      }
      await take(read);
      problem = undefined;
    } catch (error) {
      // A link that has been replaced must not hide the place that this device can still open.
      if (mailed && kept && mailed !== kept.token && [401, 404].includes(problemOf(error).status)) {
        mailed = undefined;
        return load();
      }
      // What is shown already is better than nothing.
      if (!entry) problem = problemOf(error);
    }
  }
  async function take(read: Entry): Promise<void> {
    skew.learn(read.now);
    show ??= await readShow(read.showtime);
    if (read.offer && (read.offer.hold !== hold?.id || read.state !== entry?.state)) {
      const { hold: path, token: theirs } = read.offer;
      const asked = given(client.GET('/api/v1/holds/{hold}', { params: { path: { hold: path } }, headers: holdToken(theirs ?? '') }));
      // There is no offer without it; what is over can be told without.
      hold = await (read.state === 'offered' ? asked : asked.catch(() => undefined));
    }
    if (!entry) form = formOf(read, show.showtime.starts_at);
    entry = read;
    if (isOver) forgetWaiting(read.id);
    else keepWaiting({ entry: read.id, token, showtime: read.showtime, event: read.event, offeredHold: read.offer?.hold ?? hold?.id ?? kept?.offeredHold });
    // The offer has outlasted an order that was not paid.
    if (read.offer && ofHold(read.offer.hold)?.order) forget(read.offer.hold);
  }
  // The link may be opened in the window that waits for it.
  $effect(() => {
    // The next page's address must not replace the token, which an answer that is still on its way will store.
    if (routeOf(here.path).id !== id) return;
    mailed = waitingTokenIn(here.hash) ?? untrack(() => mailed);
    untrack(() => void load());
  });
  onMount(() => follow(load, () => !!entry && !isOver && !work.busy, LOOK_FIRST, LOOK_LAST));

  const save = (event: SubmitEvent) => {
    event.preventDefault();
    saved = false;
    void work.do(async () => {
      await take(await given(client.PATCH('/api/v1/waitlist/{entry}', { ...ofEntry(id, token), body: wishesOf(form, show?.showtime.starts_at ?? '') })));
      saved = true;
    });
  };
  const leave = () => {
    leaving = false;
    void work.do(async () => {
      await given(client.DELETE('/api/v1/waitlist/{entry}', ofEntry(id, token)));
      await load();
    });
  };
  /** Releasing the hold turns the offer down. */
  const decline = () => work.do(async () => {
    const { offer } = entry ?? {};
    if (offer) await given(client.DELETE('/api/v1/holds/{hold}', { params: { path: { hold: offer.hold } }, headers: holdToken(offer.token ?? '') }));
    await load();
  });
  const heading = $derived(entry ? tell(entry.state === 'unconfirmed' ? 'unconfirmed' : `entry.${entry.state === 'offered' ? 'waiting' : entry.state}`) : '');
</script>

{#if problem}
  <Title text={tell('unknown')} />
  <div class="wrap alone">
    {#if problem.status === 404 || problem.status === 401}
      <h1>{tell('unknown')}</h1>
      <p class="say">{tell('unknown.lead')}</p>
      <div class="rule"><AskForLink next="/find" /></div>
      <p><a class="button" href="/">{say('back.programme')}</a></p>
    {:else}
      <h1>{say('problem.title')}</h1>
      <ProblemBox {problem} retry={load} />
    {/if}
  </div>
{:else if entry?.state === 'offered' && hold && show}
  {#await import('./Offer.svelte') then { default: Offer }}
    <Offer {entry} bind:hold {show} {skew} {work} ondecline={decline} onover={load} />
  {:catch error}<div class="wrap alone"><ProblemBox problem={problemOf(error)} retry={() => location.reload()} /></div>{/await}
{:else if entry && show}
  {@const { state, buyer, position, chance } = entry}
  <Title text="{heading}, {show.event.title}" />
  <Halves {show} label={tell('ticket.about')}>
    {#snippet stub()}
      {#if state === 'waiting' && position}<div class="place"><span class="small dim">{tell('position')}</span><strong data-position>{position}</strong></div>
      {:else}<a href="/e/{show!.event.id}">{say('back.event')}</a>{/if}
    {/snippet}
    <h1 data-state={state}>{heading}</h1>
    {#if state === 'unconfirmed'}
      <p class="say">{tell('unconfirmed.lead', { email: buyer.email ?? '' })}</p>
      <p class="dim more">{tell('unconfirmed.more')}</p>
    {:else}
      <p class="say">{tell(`entry.${state as 'waiting'}.lead`, { email: buyer.email ?? '' })}</p>
    {/if}
    <Related {entry} zone={show.showtime.zone ?? 'UTC'} />
    {#if state === 'waiting'}
      {#if meta('push').length}
        {#await import('$shop/messages/Notify.svelte') then { default: Notify }}<Notify about={{ entry: id }} headers={bearer(token)} />{/await}
      {/if}
      {#if meta('sms').length}
        {#await import('$shop/messages/TextMessageOptInForm.svelte') then { default: TextMe }}<TextMe kind="entry" about={entry} headers={bearer(token)} />{/await}
      {/if}
      {#if chance}<p class="more" data-chance>{tell('chance', chance)}</p>{/if}
      <details class="panel">
        <summary>{tell('change')}</summary>
        <form onsubmit={save}>
          <Options showtime={show.showtime} bind:form />
          <p><button class="button main" disabled={work.busy}>{tell('change.save')}</button></p>
        </form>
      </details>
    {/if}
    {#if saved}<p role="status">{tell('change.saved')}</p>{/if}
    {#if work.problem}<ProblemBox problem={work.problem} />{/if}
    {#if state === 'waiting'}<p><button class="button quiet" type="button" disabled={work.busy} onclick={() => (leaving = true)}>{tell('leave')}</button></p>
    {:else if state === 'claimed' || state === 'ordered'}<p class="more"><a class="button main" href={entry.order ? `/o/${entry.order}#${entry.order_token}` : '/find'}>{tell('entry.claimed.go')}</a></p>
    {:else if state === 'unconfirmed'}<p class="more"><a href="/w/{show.showtime.id}">{tell('unconfirmed.wrong')}</a></p>
    {:else if waitingFor(show.showtime).open}<p class="more"><a class="button main" href="/w/{show.showtime.id}">{tell('again')}</a></p>{/if}
  </Halves>
  {#if leaving}<Ask title={tell('leave.ask')} more={tell('leave.more')} does={tell('leave')} not={tell('stay')} onyes={leave} onno={() => (leaving = false)} />{/if}
{:else}
  <div class="skeleton wrap" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  .alone { padding-block: var(--s6) var(--s7); }
  .more { margin-block-start: var(--s4); }
  .place { display: flex; align-items: baseline; justify-content: space-between; gap: var(--s4); }
  .place strong { font: 750 var(--t-2xl)/1 var(--display); font-variant-numeric: tabular-nums; }
  .panel { margin-block: var(--s5); padding-block: var(--s3); }
  form { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s5); margin-block: var(--s3) var(--s4); }
  form p { margin: 0; }
</style>
