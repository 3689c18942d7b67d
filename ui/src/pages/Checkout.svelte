<!-- Paying for a hold: how long it lasts, who buys, what it costs, and on to the payment page. Reload, back, a second tab and
     a second click all lead to the same hold and the same single charge. -->
<script lang="ts">
  import { onMount, tick as tickOver } from 'svelte';
  import { client, drawn, given, meta, type Schemas } from '../api/client';
  import { minutes, Skew } from '../api/clock';
  import { type Buyer, forget, holdToken, isSignedIn, keep, ofHold, rememberBuyer, rememberedBuyer, tokenIn } from '../api/kept';
  import { type Problem, problemOf, told } from '../api/problem';
  import { store, stored, visit } from '../api/storage';
  import { money } from '../i18n/format';
  import { language, say, sayIf } from '../i18n/words.svelte';
  import Exact from '../parts/Exact.svelte';
  import Filled from '../parts/Filled.svelte';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import Questions from '../parts/Questions.svelte';
  import { type Answers, changed, fieldsOf, keyOf, missing } from '../parts/questions';
  import Receipt from '../parts/Receipt.svelte';
  import SendLinks from '../parts/SendLinks.svelte';
  import Title from '../parts/Title.svelte';
  import WaitlistLink from '../parts/WaitlistLink.svelte';
  import { go, here } from '../router.svelte';
  import { alike, lacking } from '../seats/alike';
  import Halves from '../show/Halves.svelte';
  import { PaymentMethod } from '../show/payment-method.svelte';
  import { inWords } from '../show/rows';
  import { readShow } from '../show/show';

  let { id }: { id: string } = $props();
  const WARN_MS = 120_000;
  const SOON_MS = 60_000;
  /** What is spoken when so much is left, in seconds. */
  const SPOKEN_S = [300, 120, 60, 30];

  // The page is made anew for each hold.
  // svelte-ignore state_referenced_locally
  const kept = ofHold(id);
  const token = tokenIn(here.hash) ?? kept?.token ?? '';
  const headers = holdToken(token);
  const skew = new Skew();
  const online = new PaymentMethod();
  const paymentMethod = $derived(online.name);
  let hold: Schemas['Hold'] | undefined = $state.raw();
  let showtime: Schemas['Showtime'] | undefined = $state.raw();
  let event: Schemas['Event'] | undefined = $state.raw();
  let venue: Schemas['Venue'] | undefined = $state.raw();
  let order: Schemas['Order'] | undefined = $state.raw();
  let problem: Problem | undefined = $state();
  let refusal: Problem | undefined = $state();
  let left = $state(0);
  let busy = $state(false);
  let over = $state(false);
  let said = $state('');
  let dialog: HTMLDialogElement | undefined = $state();
  let warned = false;
  const before = rememberedBuyer();
  let buyer: Buyer = $state(before ?? { name: '', email: '', phone: '' });
  let remember = $state(before !== undefined);
  let texts = $state(false);
  let voucher = $state('');
  let promoOpen = $state(false);
  /** How else it can be paid, with the parts that offer that. Neither where the house takes cards only. */
  let options: Schemas['PaymentOptions'] | undefined = $state.raw();
  let ways: typeof import('../paying/checkout') | undefined = $state.raw();
  let waysProblem: Problem | undefined = $state.raw();
  let redeem: ReturnType<typeof import('../paying/checkout').Redeem> | undefined = $state();
  let wantsTransfer = $state(false);
  let answers: Answers = $state({});
  let wrong: Record<string, string> = $state({});
  let summary: HTMLElement | undefined = $state();
  // One key for one hold: a second click, or one after a lost answer, is the same order.
  // svelte-ignore state_referenced_locally
  let key = `order-${id}-${drawn()}`;

  /** The payment company leads back to whichever browser its own page was open in: perhaps to one that has no token. */
  const paidElsewhere = $derived(problem?.status === 404 && new URLSearchParams(here.query).get('redirect_status') === 'succeeded');
  const zone = $derived(showtime?.zone ?? 'UTC');
  const isFree = $derived(hold?.total.amount === 0);
  const gifts = $derived(options?.gifts.map((gift) => gift.code) ?? []);
  /** What gift vouchers leave to pay. */
  const due = $derived(gifts.length ? options?.due : hold?.total);
  const covered = $derived(gifts.length > 0 && due?.amount === 0);
  const byTransfer = $derived((wantsTransfer || !paymentMethod) && !!options?.transfer && !!due?.amount);
  const byCard = $derived(!!paymentMethod && !byTransfer && !!due?.amount);
  const count = $derived((hold?.places.length ?? 0) + (hold?.areas ?? []).reduce((n, area) => n + area.quantity, 0));
  const tickets = $derived([...(hold?.places ?? []).map((p) => p.label), ...(hold?.areas ?? []).flatMap((a) => Array<string>(a.quantity).fill(a.label))]);
  const fields = $derived(event ? fieldsOf(event.id, event.questions ?? [], tickets.map((label, number) => ({ number, label }))) : []);
  const names = $derived([...inWords((hold?.places ?? []).map((p) => p.label)), ...(hold?.areas ?? []).map((a) => `${a.quantity} × ${a.label}`)]);
  let meant: typeof import('../parts/misspelt').meant | undefined = $state.raw();
  const hint = $derived(meant?.(buyer.email));

  async function load(): Promise<void> {
    problem = undefined;
    if (!token) {
      problem = { code: 'not-found', status: 404 };
      return;
    }
    try {
      const read = await given(client.GET('/api/v1/holds/{hold}', { params: { path: { hold: id } }, headers }));
      skew.learn(read.now ?? undefined);
      hold = read;
      if (read.order) {
        // Taken over already: there is an order, and never a second one.
        if (kept) keep({ ...kept, order: read.order });
        go(`/o/${read.order}#${token}`, true);
        return;
      }
      over = read.state !== 'active';
      tick();
      if (!over && !options) void askWays();
      if (!showtime || !event) ({ showtime, event, venue } = await readShow(read.showtime));
      void online.load(event.organization);
      // Told by the address alone, after another node went down: from now on this one knows whose seats they are.
      if (!over && !ofHold(id)) keep({ hold: id, token, showtime: showtime.id, title: event.title, startsAt: showtime.starts_at, zone });
      // Nothing is loaded later than now: a node with another build may answer then.
      void import('./Order.svelte');
      import('../parts/misspelt').then((loaded) => (meant = loaded.meant), () => undefined);
    } catch (error) {
      problem = problemOf(error);
    }
  }
  /** Paying by card waits for none of this, and goes on without it. */
  async function askWays(): Promise<void> {
    try {
      const offered = await given(client.POST('/api/v1/payment-options', { headers, body: { holds: [id], gift_vouchers: gifts } }));
      if (offered.takes_gifts || offered.transfer) ways = await import('../paying/checkout');
      [options, waysProblem] = [offered, undefined];
    } catch (error) {
      waysProblem = problemOf(error);
    }
  }
  onMount(() => {
    void load();
    // Who is signed in need not say so again.
    if (!before && isSignedIn()) given(client.GET('/api/v1/account')).then(({ name, email }) => (buyer = { ...buyer, name: buyer.name || name, email: buyer.email || email }), () => undefined);
  });

  let spoken = Number.POSITIVE_INFINITY;
  function tick(): void {
    if (!hold || over) return;
    left = skew.until(hold.expires_at);
    const seconds = Math.ceil(left / 1000);
    const mark = SPOKEN_S.find((s) => seconds <= s && spoken > s && seconds > s - 10);
    if (mark !== undefined) {
      spoken = mark;
      said = say('time.left', { time: minutes(mark * 1000) });
    }
    if (left <= WARN_MS && left > 0 && !warned && hold.extensions_left > 0 && !order) {
      warned = true;
      dialog?.showModal();
    }
    if (left === 0 && !order && !busy) {
      dialog?.close();
      // The cluster's clock decides: it is asked before anybody is told.
      over = true;
      void load();
    }
  }
  $effect(() => {
    const timer = setInterval(tick, 250);
    const seen = () => !document.hidden && void load();
    document.addEventListener('visibilitychange', seen);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', seen);
    };
  });

  async function extend(): Promise<void> {
    dialog?.close();
    try {
      await given(client.POST('/api/v1/holds/{hold}/extend', { params: { path: { hold: id } }, headers }));
      await load();
      said = say('extended', { time: minutes(left) });
      spoken = Number.POSITIVE_INFINITY;
      warned = left <= WARN_MS;
    } catch (error) {
      refusal = problemOf(error);
      await look(refusal);
    }
  }
  /** The hold itself tells best what became of it: over, given back by staff, or an order. */
  async function look(of: Problem): Promise<void> {
    if (of.code !== 'hold-expired' && of.code !== 'conflict') return;
    await load();
    if (over) refusal = undefined;
  }

  /** The same places once more, after the time was over. */
  async function again(best: boolean): Promise<void> {
    if (!hold) return;
    busy = true;
    refusal = undefined;
    const as = (type: string | null | undefined) => (type ? { ticket_type: type } : {});
    const same = {
      places: hold.places.map((p) => (p.ticket_type ? { id: p.id, ticket_type: p.ticket_type } : p.id)),
      areas: (hold.areas ?? []).map((a) => ({ area: a.area, quantity: a.quantity, ...as(a.ticket_type) })),
    };
    const similar = best ? alike(hold.places) : undefined;
    try {
      const body = { ...(similar ? { best_available: similar, areas: same.areas } : same), ...(hold.voucher ? { voucher: hold.voucher } : {}) };
      const made = await given(client.POST('/api/v1/showtimes/{showtime}/holds', { params: { path: { showtime: hold.showtime } }, body: body as Schemas['HoldBody'] }));
      if (kept) forget(id);
      keep({ hold: made.id, token: made.token ?? '', showtime: hold.showtime, title: event?.title ?? '', startsAt: showtime?.starts_at ?? '', zone });
      if (remember) rememberBuyer($state.snapshot(buyer));
      keepForm();
      go(`/c/${made.id}`, true);
    } catch (error) {
      refusal = lacking(problemOf(error), similar);
      busy = false;
    }
  }
  const FORM = 'usher.form';
  const keepForm = () => store(FORM, [buyer, answers], visit);
  const typed = stored<[Buyer, Answers] | undefined>(FORM, undefined, visit);
  if (typed) buyer = typed[0];
  if (typed) answers = typed[1];

  function mistakes(): Record<string, string> {
    const found: Record<string, string> = {};
    if (!buyer.name.trim()) found.name = say('form.name.missing');
    if (!/^[^@\s]+@[^@\s]+\.[^@\s]+$/.test(buyer.email.trim())) found.email = say('form.email.wrong');
    for (const field of missing(fields, answers)) found[field.key] = say('answer.needed', { question: field.question.text });
    return found;
  }
  function check(): boolean {
    wrong = mistakes();
    return Object.keys(wrong).length === 0;
  }
  /** Removes a field's error as soon as it is corrected. */
  function recheck({ target }: Event): void {
    const field = (target as Element).id;
    if (wrong[field] && !mistakes()[field]) delete wrong[field];
  }
  /** What the server refuses is told where it was typed. */
  async function correct(field: string, text: string): Promise<void> {
    [refusal, wrong] = [undefined, { [field]: text }];
    await tickOver();
    summary?.focus();
  }
  /** The server wants another answer: its question is shown as it is now, with all that was typed. */
  async function ask(of: Problem): Promise<void> {
    if (event) event = await given(client.GET('/api/v1/events/{event}', { params: { path: { event: event.id } } })).catch(() => event);
    const field = fields.find((one) => one.key === keyOf(of.event ?? '', of.question ?? '', of.ticket));
    if (field) await correct(field.key, say('answer.needed', { question: field.question.text }));
  }

  async function pay(submitted: SubmitEvent): Promise<void> {
    submitted.preventDefault();
    if (busy || !hold) return;
    if (!check()) {
      await Promise.resolve();
      summary?.focus();
      return;
    }
    busy = true;
    refusal = undefined;
    if (await redeem?.finish()) {
      busy = false;
      return;
    }
    if (remember) rememberBuyer($state.snapshot(buyer));
    else if (before) rememberBuyer(undefined);
    keepForm();
    const code = voucher.trim();
    try {
      const phone = buyer.phone.trim();
      const placed = await given(
        client.POST('/api/v1/orders', {
          headers: { ...headers, 'Idempotency-Key': key },
          body: {
            holds: [id],
            buyer: { name: buyer.name.trim(), email: buyer.email.trim(), language: language(), ...(phone ? { phone } : {}) },
            payment: { method: byTransfer ? 'transfer' : covered ? 'free' : (paymentMethod ?? 'free'), return_url: `${location.origin}/c/${id}`, ...(gifts.length ? { gift_vouchers: gifts } : {}) },
            ...(phone && texts ? { text_messages: true } : {}),
            ...(code ? { voucher: code } : {}),
            ...(fields.length ? { answers: changed(fields, answers) } : {}),
          },
        }),
      );
      keep({ ...(kept ?? { hold: id, token, showtime: hold.showtime, title: event?.title ?? '', startsAt: showtime?.starts_at ?? '', zone }), order: placed.id });
      visit.set(FORM);
      ways?.keepCodes([]);
      // A promo code changed the price, or a gift voucher its balance: no card pays what its owner has not seen.
      const [first] = placed.payments;
      if (first && first.method === paymentMethod && first.amount.amount !== due?.amount) [order, busy] = [placed, false];
      else onward(placed);
    } catch (error) {
      refusal = problemOf(error);
      busy = false;
      // A refusal is the answer to its key for good; what is tried next is another request.
      if (refusal.status >= 400 && refusal.status < 500) key = `order-${id}-${drawn()}`;
      const [, member] = /^\/buyer\/(name|email|phone)$/.exec(refusal.pointer ?? '') ?? [];
      // Its words came with the tick that asks for text messages.
      if (member) await correct(member, (member === 'phone' && sayIf('messages.sms.wrong')) || told(refusal));
      else if (refusal.code === 'answer-wrong') await ask(refusal);
      else if (!(await explain(refusal))) await look(refusal);
    }
  }
  /** Deals with a refusal that is about gift vouchers or the transfer; says whether it was one. */
  async function explain(of: Problem): Promise<boolean> {
    if (!ways) return false;
    if (of.code === 'voucher-invalid' && redeem && voucher.trim()) {
      [busy, refusal] = [true, undefined];
      const notTaken = await redeem.take(voucher);
      if (notTaken) refusal = notTaken.code === 'gift-balance-too-low' ? notTaken : of;
      else [voucher, promoOpen] = ['', false];
      busy = false;
      return true;
    }
    const named = of.code === 'amount-too-small' && gifts.length ? { ...of, code: 'rest-too-small' } : ways.explained(of);
    if (named === of) return false;
    refusal = named;
    if (named.code === 'gift-balance-too-low') await redeem?.refresh();
    if (named.code === 'transfer-not-offered') await askWays();
    return true;
  }
  function onward(of: Schemas['Order']): void {
    const page = of.payments[0]?.page;
    if (page) {
      // Back from the payment page leads to the order, not to this form.
      history.replaceState(null, '', `/o/${of.id}#${token}`);
      location.assign(page);
    } else go(`/o/${of.id}#${token}`, true);
  }
  async function leave(): Promise<void> {
    await given(client.DELETE('/api/v1/holds/{hold}', { params: { path: { hold: id } }, headers })).catch(() => undefined);
    forget(id);
    go(hold ? `/s/${hold.showtime}` : '/', true);
  }
  const typeName = (tier: string, type: string | null | undefined) => showtime?.price_tiers.find((t) => t.id === tier)?.ticket_types?.find((t) => t.id === type)?.name ?? '';
</script>

<Title text={say('checkout')} />
{#if problem}
  <div class="wrap alone">
    <h1>{say(paidElsewhere ? 'paid.elsewhere' : 'checkout')}</h1>
    {#if problem.status === 404}
      <p class="say">{say(paidElsewhere ? 'paid.elsewhere.more' : 'hold.unknown')}</p>
      <SendLinks />
      <p><a class="button quiet" href="/">{say('back.programme')}</a></p>
    {:else}<ProblemBox {problem} retry={load} />{/if}
  </div>
{:else if hold && showtime && event}
  <Halves show={{ showtime, event, venue }} label={say('places.n', { n: count })} seats={names}>
    {#snippet stub()}
      {#if over}<strong>{say('expired.title')}</strong>
      {:else}
        {#if hold}<div class="held"><span>{say('total')}</span><strong><Exact text={money((order ?? hold).total)} /></strong></div>{/if}
        <div class="held"><span>{say('held.for')}</span><span class="timer" class:soon={left < SOON_MS} role="timer" aria-live="off"><Exact text={minutes(left)} /></span>
          {#if hold && hold.extensions_left > 0}<button class="button quiet small" type="button" onclick={extend}>{say('more.time')}</button>{/if}</div>
      {/if}
    {/snippet}
    <h1>{say(over ? 'expired.title' : 'checkout')}</h1>
    {#if over}
      <div class="note warn" role="alert">
        <h2>{hold.state === 'released' ? say('released') : say('expired')}</h2>
        <p><Exact text={names.join('; ')} /></p>
        <p class="row">
          <button class="button main" type="button" disabled={busy} onclick={() => again(false)}>{say('expired.same')}</button>
          {#if hold.places.length}<button class="button" type="button" disabled={busy} onclick={() => again(true)}>{say('expired.similar')}</button>{/if}
          <a class="button quiet" href="/s/{hold.showtime}">{say('expired.new')}</a>
        </p>
      </div>
      {#if refusal}<ProblemBox problem={refusal} />{/if}
      {#if refusal?.code === 'not-enough-places'}<WaitlistLink {showtime} />{/if}
    {:else}
      {#if hold.together === false && hold.places.length > 1}<p class="note warn">{say('apart', { n: hold.places.length })}</p>{/if}
      {#if order}
        {@const rest = order.payments[0]?.amount ?? order.total}
        <div class="note warn" role="alert"><h2><Filled text={ways && gifts.length ? ways.tell('due.now') : say('price.now')} price={money(rest)} /></h2><p><s><Exact text={money(due ?? hold.total)} /></s> → <strong><Exact text={money(rest)} /></strong></p>
          <button class="button main" type="button" onclick={() => order && onward(order)}><Filled text={say('pay')} price={money(rest)} /></button></div>
      {:else}{@render form(hold)}{/if}
    {/if}
  </Halves>
{:else}
  <div class="skeleton wrap" aria-hidden="true"><div></div><div></div></div>
{/if}
<dialog class="sheet" bind:this={dialog} aria-labelledby="warn-title">
  <h2 id="warn-title"><Filled text={say('warn.title')} time={minutes(left)} /></h2>
  <p>{say('warn.more')}</p>
  <button class="button main" type="button" onclick={extend}>{say('warn.keep')}</button>
</dialog>
<p class="vh" role="status" aria-live="polite" data-said>{said}</p>

{#snippet form(hold: Schemas['Hold'])}
  <form class="stack" oninput={recheck} onchange={(e) => e.target instanceof HTMLSelectElement && recheck(e)} onsubmit={pay} novalidate aria-label={say('form.title')}>
    {#if Object.keys(wrong).length}
      <div class="note bad" tabindex="-1" bind:this={summary} role="alert"><h2>{say('form.wrong')}</h2><ul>{#each Object.entries(wrong) as [name, text] (name)}<li><a href="#{name}" onclick={(e) => { e.preventDefault(); document.getElementById(name)?.focus(); }}>{text}</a></li>{/each}</ul></div>
    {/if}
    <div>
      <div class="field"><label for="email">{say('form.email')}</label><input id="email" type="email" inputmode="email" bind:value={buyer.email} autocomplete="email" maxlength="200" aria-invalid={!!wrong.email} aria-describedby="email-hint {wrong.email ? 'email-wrong' : ''}" required />{#if wrong.email}<span class="wrong" id="email-wrong">{wrong.email}</span>{/if}<span class="hint" id="email-hint">{say('form.email.hint')}</span></div>
      {#if hint}<p class="small"><button class="button quiet small" type="button" onclick={() => (buyer.email = hint)}>{say('form.meant', { email: hint })}</button></p>{/if}
    </div>
    <div class="field"><label for="name">{say('form.name')}</label><input id="name" bind:value={buyer.name} autocomplete="name" maxlength="200" aria-invalid={!!wrong.name} aria-describedby={wrong.name ? 'name-wrong' : undefined} required />{#if wrong.name}<span class="wrong" id="name-wrong">{wrong.name}</span>{/if}</div>
    <label class="field"><span>{say('form.phone')} <span class="dim">({say('optional')})</span></span><input id="phone" type="tel" inputmode="tel" bind:value={buyer.phone} autocomplete="tel" maxlength="64" aria-invalid={!!wrong.phone} aria-describedby={wrong.phone ? 'phone-wrong' : undefined} /></label>
    {#if meta('sms').length && buyer.phone.trim()}
      {#await import('../messages/Texts.svelte') then { default: Texts }}<Texts bind:wanted={texts} wrong={wrong.phone} />{/await}
    {/if}
    <label class="check"><input type="checkbox" bind:checked={remember} /> {say('form.remember')}</label>
    {#if fields.length}<h2>{say('answers')}</h2><Questions {fields} bind:answers {wrong} />{/if}
    <div class="panel">
      <Receipt places={hold.places} areas={hold.areas ?? []} receipt={hold.receipt} total={hold.total} {typeName} />
      {#if ways && options?.takes_gifts && !isFree}<ways.Redeem bind:this={redeem} {hold} {headers} {options} onoptions={(now) => (options = now)} onpromo={(code) => ([voucher, promoOpen] = [code, true])} />{/if}
      {#if hold.voucher}<p class="small">{say('voucher')}: <strong>{hold.voucher}</strong></p>
      {:else}<details bind:open={promoOpen}><summary>{say('voucher.have')}</summary><label class="field"><span>{say('voucher')}</span><input bind:value={voucher} maxlength="32" autocomplete="off" autocapitalize="characters" spellcheck="false" /></label></details>{/if}
      {#if ways && options?.transfer && due?.amount}<ways.Method bind:byTransfer={wantsTransfer} takesCards={!!paymentMethod} payBy={options.transfer.pay_by} {zone} buying="tickets" />{/if}
      {#if refusal}<ProblemBox problem={refusal} />{/if}
      {#if online.test && byCard}<div class="note warn" data-test-mode><p><strong>{say('pay.test')}</strong></p></div>{/if}
      {#if byCard || byTransfer || covered || isFree || voucher.trim()}
        {@const label = busy ? say('paying') : ways && (byTransfer || covered) ? ways.tell(covered ? 'pay.gift' : 'pay.transfer') : say(byCard ? 'pay' : 'pay.free')}
        <button class="button main wide pay" disabled={busy}><span><Filled text={label} price={money(covered || !due ? hold.total : due)} /></span></button>
        {#if byCard || byTransfer}<p class="small dim">{byCard ? say('pay.more') : ways?.tell('pay.transfer.more')}</p>{/if}
      {:else if waysProblem}<ProblemBox problem={waysProblem} retry={askWays} />
      {:else if options}<div class="note warn"><p>{ways && gifts.length ? ways.tell('pay.rest.none') : say('pay.none')}</p></div>{/if}
    </div>
  </form>
  <p class="row leave"><a class="button quiet" href="/s/{hold.showtime}">{say('back.map')}</a><button class="button quiet" type="button" onclick={leave}>{say('held.back')}</button></p>
{/snippet}

<style>
  .alone { padding-block: var(--s6) var(--s7); }
  form { margin-block-start: var(--s5); }
  form > :global(* + *) { margin-block-start: var(--s5); }
  .held { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--s4); }
  .held .button { margin-inline-start: auto; }
  .panel > :global(* + *) { margin-block: var(--s4) 0; }
  .leave { margin-block-start: var(--s4); }
</style>
