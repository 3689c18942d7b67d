<!-- Keeps the holds of a sale under a name until they are collected, or changes such reservations. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { dayShort, money, time } from '$lib/i18n/format';
  import { LANGUAGES, language, say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { type Caller, callerOf, ifNameDiffers, meant, recognised, renamed, setContact, suggested } from '$admin/shared/customers/caller';
  import CallerRecord from '$admin/customers/records/CustomerRecordFields.svelte';
  import Chosen from '$admin/shared/customers/ChosenCustomerCard.svelte';
  import WhoIsMeant from '$admin/shared/customers/CustomerMatchPicker.svelte';
  import NameField from '$admin/shared/customers/CustomerNameField.svelte';
  import { updateRecord } from '$admin/customers/records/record-updates.svelte';
  import { placesIn, ticketsIn } from '$admin/shared/desk/places';
  import { word as deskWord } from 'texts:admin-desk';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { bodyOf, type Dated, deadlineOf, type Draft, isAhead } from './deadline';
  import DeadlineFields from './ReservationDeadlineFields.svelte';
  import { termsText } from './waivers';
  import { word } from 'texts:admin-reservations';

  type Reservation = Schemas['Reservation'];
  type Props = {
    parts: (Dated & { hold: Schemas['Hold']; title: string })[];
    zone: string;
    total: Schemas['Money'] | undefined;
    /** What `total` includes. */
    terms: Partial<Schemas['Waiver']> | null | undefined;
    /** Set if the terms are new or have changed. */
    waiver?: Schemas['Waiver'];
    /** The reservation to change. */
    known?: Partial<Reservation>;
    /** What the desk has taken down so far. */
    caller?: Caller;
    /** What was entered when the dialog was last open. */
    draft?: Draft;
    warning?: string;
    ticketsLink?: string;
    onmove?: () => void;
    ondone: (reservation: Reservation) => void;
    /** Gets what has been taken down here, so that the desk can keep it. */
    onno: (caller: Caller, draft: Draft) => void;
  };
  let { parts, zone, total, terms, waiver, known = {}, caller, draft, warning, ticketsLink, onmove, ondone, onno }: Props = $props();
  const dates = $derived(parts.toSorted((a, b) => a.startsAt.localeCompare(b.startsAt)));
  const tickets = $derived(parts.reduce((sum, { hold }) => sum + ticketsIn(hold), 0));
  const work = new Work();
  let who = $state(untrack(() => ({ ...(caller ?? callerOf(known, known.language ?? language())), note: draft?.note ?? known.note ?? '' })));
  let deadline = $state(untrack(() => draft?.deadline ?? deadlineOf(dates[0]?.startsAt ?? '', zone, now(), known.hold && { minutes: known.minutes_before, at: known.hold.expires_at })));
  let reason = $state(untrack(() => waiver?.reason || draft?.reason || ''));

  let nameField: ReturnType<typeof NameField> | undefined = $state();

  function pick(caller: Caller): void {
    [who, work.problem] = [{ ...caller, note: who.note }, undefined];
    nameField?.focus();
  }
  function reserveForOther(): void {
    who.isOtherPerson = true;
    void save();
  }
  export function goBack(): void {
    const { note, ...taken } = $state.snapshot(who);
    onno(taken, { note, deadline: $state.snapshot(deadline), reason });
  }
  const save = () => work.do(async () => {
    const [email, phone] = [who.email.trim(), who.phone.trim()];
    const [hold = '', ...more] = dates.map((part) => part.hold.id);
    const sale = { hold, more_holds: more.length ? more : undefined, waiver: waiver && { ...waiver, reason: reason.trim() } };
    const body = { ...sale, customer: who.customer, if_name_differs: ifNameDiffers(who), name: who.name.trim(), note: who.note.trim(), language: who.language, ...(email ? { email } : {}), ...(phone ? { phone } : {}), ...bodyOf(deadline, zone) };
    const reservation = await given(client.POST('/api/v1/reservations', { body }));
    updateRecord(reservation.customer, who);
    ondone(reservation);
  });
</script>

<Confirm title={word(known.hold ? 'reserve.change.title' : 'reserve.title')} does={known.hold ? say('save') : word('reserve.do', { n: tickets })} busy={work.busy} ready={!!total && isAhead(deadline, dates, zone, now())} onyes={save} onno={goBack}>
  {#each dates as { hold, title, startsAt, zone: own } (hold.id)}
    <p>{title}, <Exact text="{dayShort(startsAt, own)}, {time(startsAt, own)}" /><br /><span class="dim"><Exact text={placesIn([hold])} /></span></p>
  {/each}
  <p data-reserving>
    <strong>{word('reserve.total')} <Exact text={total ? money(total) : '…'} /></strong>
    {#if terms}<br />{termsText(terms)}{/if}
    {#if ticketsLink}<br /><a href={ticketsLink}>{word('reserve.change.tickets')}</a>{/if}
  </p>
  {#if warning}<p class="note warn">{warning}</p>{/if}
  {#if onmove}<p><button class="button" type="button" onclick={onmove}>{word('reserve.move')}</button></p>{/if}
  <div class="fields">
    <NameField label={say('form.name')} required bind:this={nameField} bind:value={() => who.name, (text) => (who = { ...renamed(who, text), note: who.note })} onpick={(customer) => pick(suggested(who, customer))} />
    <label class="field"><span>{say('form.phone')} <span class="dim">{say('optional')}</span></span><input type="tel" maxlength="64" autocomplete="off" bind:value={() => who.phone, (text) => setContact(who, 'phone', text)} /></label>
    <label class="field"><span>{say('form.email')} <span class="dim">{say('optional')}</span></span><input type="email" maxlength="200" autocomplete="off" bind:value={() => who.email, (text) => setContact(who, 'email', text)} /><span class="hint">{word('reserve.email.hint')}</span></label>
    {#if who.email}<label class="field"><span>{say('language')}</span><select bind:value={who.language}>{#each Object.entries(LANGUAGES) as [code, name] (code)}<option value={code} lang={code}>{name}</option>{/each}</select></label>{/if}
  </div>
  {#if who.customer}<Chosen id={who.customer} onremove={() => pick(recognised(who, undefined))} />{/if}
  {#if waiver && terms}
    <label class="field"><span>{deskWord('desk.waiver.reason')}</span><input maxlength="200" required pattern=".*\S.*" autocomplete="off" bind:value={reason} /></label>
  {/if}
  <DeadlineFields bind:deadline {dates} {zone} />
  <label class="field"><span>{word('reserve.note')} <span class="dim">{say('optional')}</span></span><input maxlength="500" autocomplete="off" bind:value={who.note} /></label>
  <CallerRecord caller={who} onanswers={(answers) => (who.answers = answers)} />
  {#if work.problem?.reason === 'name-differs'}<WhoIsMeant problem={work.problem} caller={who} isReserving onpick={(customer) => pick(meant(who, customer))} onother={reserveForOther} />
  {:else if work.problem}<div {@attach (box) => box.scrollIntoView({ block: 'nearest' })}><Refusal problem={work.problem} /></div>{/if}
</Confirm>

<style>
  /* The buttons stay in sight while the form scrolls. */
  @media (height > 30em) {
    :global(dialog:has([data-reserving])) { scroll-padding-block: var(--s5) calc(var(--control) + 2 * var(--s5)); }
    :global(dialog:has([data-reserving]) > form > .row) { position: sticky; inset-block-end: calc(-1 * var(--s5)); margin: calc(-1 * var(--s3)) calc(-1 * var(--s1)); padding: var(--s3) var(--s1); max-inline-size: none; border-block-start: 1px solid var(--hair); background: var(--raised); }
  }
</style>
