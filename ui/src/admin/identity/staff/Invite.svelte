<!-- Invites people by e-mail, one or many with the same role. Addresses that were refused stay in the field, with the reason. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { problemOf, toldStaff } from '$lib/api/problem';
  import { store, stored, visit } from '$lib/api/storage';
  import { list } from '$lib/i18n/format';
  import { organization } from '$admin/shared/session/session.svelte';
  import { addressesOf } from './addresses';
  import Roles from './Roles.svelte';
  import { word } from 'texts:admin-staff';

  /** `here` are addresses of those who work here or were invited, and what is said of each. */
  let { here, text = $bindable(''), oninvited, onsent }: { here: Map<string, string>; text?: string; oninvited: (made: Schemas['Invitation']) => void; onsent: () => Promise<unknown> } = $props();
  const KEPT = 'usher.invite';
  const kept = stored<{ text: string; role: Schemas['Role'] }>(KEPT, { text: '', role: 'scanner' }, visit);
  let role = $state(kept.role);
  text ||= kept.text;
  let [busy, shown, done, all] = $state([false, false, 0, 0]);
  let sent: string[] = $state.raw([]);
  let outcome: 'sent' | 'by_link' | 'by_operator' = $state('sent');
  let refused: { email: string; why: string }[] = $state.raw([]);
  let field: HTMLTextAreaElement | undefined = $state();

  const found = $derived(addressesOf(text));
  const wrong = $derived(!shown ? '' : found.wrong.length ? word('staff.wrong.some', { texts: list(found.wrong) }) : found.good.length ? '' : word('staff.wrong.none'));
  $effect(() => {
    if (text) store(KEPT, { text, role }, visit);
    else visit.set(KEPT);
  });

  function note(made: Schemas['Invitation']): undefined {
    outcome = made.by_email !== false ? 'sent' : made.link ? 'by_link' : 'by_operator';
    oninvited(made);
  }
  async function send(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    [shown, sent, refused, done, all] = [true, [], [], 0, found.good.length];
    if (wrong) return field?.focus();
    busy = true;
    for (const email of found.good) {
      let why = here.get(email.toLowerCase());
      if (!why) {
        const asked = client.POST('/api/v1/organizations/{organization}/invitations', { params: { path: { organization: organization() ?? '' } }, body: { email, role } });
        why = await given(asked).then(note, (error) => toldStaff(problemOf(error)));
      }
      if (why) refused = [...refused, { email, why }];
      else sent = [...sent, email];
      done += 1;
    }
    [text, shown] = [refused.map(({ email }) => email).join(', '), false];
    await onsent();
    busy = false;
  }
</script>

<section class="card" aria-labelledby="invite">
  <header><h2 id="invite">{word('staff.new')}</h2></header>
  <form class="in stack" onsubmit={send} novalidate>
    <label class="field"><span>{word('staff.emails')}</span>
      <textarea rows="2" autocomplete="off" spellcheck="false" readonly={busy} bind:value={text} bind:this={field} aria-invalid={!!wrong || refused.length > 0} aria-describedby="emails-wrong"></textarea>
      <span class="hint">{word('staff.emails.hint')}</span></label>
    <div id="emails-wrong" class="field" role="alert">
      {#if wrong}<span class="wrong">{wrong}</span>{/if}
      {#each refused as { email, why } (email)}<span class="wrong">{email}: {why}</span>{/each}
    </div>
    <Roles bind:role legend={word('staff.role')} />
    <button class="button main" disabled={busy}>{word('staff.send', { n: Math.max(1, found.good.length) })}</button>
    <div role="status">
      {#if busy && all > 1}<p class="small dim">{word('staff.sending', { done, all })}</p>
      {:else if sent.length}<div class="note {outcome === 'sent' ? 'good' : 'warn'}"><p>{word(`staff.${outcome}`, { who: list(sent) })}</p></div>{/if}
    </div>
  </form>
</section>

<style>
  #emails-wrong:empty { display: none; }
  .wrong, .note { overflow-wrap: anywhere; }
</style>
