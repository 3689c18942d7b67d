<!-- Who works for the house: members and those who were invited, with what each may do. The last owner stays one. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import { every } from '$lib/api/every';
  import { dateOnly } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { bySurname } from '$admin/kit/surnames';
  import { houseLanguage, houses, organization, who } from '$admin/shared/session/session.svelte';
  import Invite from './Invite.svelte';
  import { tell } from 'texts:admin';
  import InvitationLink from './InvitationLink.svelte';
  import MemberChangeDialog from './MemberChangeDialog.svelte';
  import { word } from 'texts:admin-staff';

  let { id: _ }: { id: string } = $props();
  type Member = Schemas['Member'];
  type Invitation = Schemas['Invitation'];
  const of = organization() ?? '';
  const house = houses().find((one) => one.organization === of)?.name ?? '';

  const work = new Work();
  let members: Member[] | undefined = $state.raw();
  let invitations: Invitation[] = $state.raw([]);
  let dialog: { member: Member; isRemoval: boolean } | undefined = $state.raw();
  /** The links of invitations made on this page, which the list may not repeat. */
  const links: Record<string, string | null | undefined> = $state({});
  let said = $state('');
  /** Whom to invite. */
  let text = $state('');

  const owners = $derived(members?.filter((one) => one.role === 'owner').length ?? 0);
  const here = $derived(new Map([...invitations.map((one) => [one.email.toLowerCase(), word('staff.is.invited')] as const), ...(members ?? []).map((one) => [one.email.toLowerCase(), word('staff.is.member')] as const)]));
  const isMe = (member: Member | undefined) => member?.email === who();

  const load = () => work.do(async () => {
    const path = { organization: of };
    const [people, open] = await Promise.all([
      every((query) => given(client.GET('/api/v1/organizations/{organization}/members', { params: { path, query } }))),
      every((query) => given(client.GET('/api/v1/organizations/{organization}/invitations', { params: { path, query } }))),
    ]);
    [members, invitations] = [bySurname(people, houseLanguage()), open];
  });
  void load();

  function closeDialog(): void {
    dialog = undefined;
    said = '';
    void load();
  }

  const revoke = ({ id: link }: Invitation) => given(client.DELETE('/api/v1/organizations/{organization}/invitations/{link}', { params: { path: { organization: of, link } } }));
  const takeBack = (one: Invitation) => work.do(async () => {
    await revoke(one);
    said = word('staff.revoked', { email: one.email });
    await load();
  });
  /** An address has one invitation at a time. */
  const again = (one: Invitation) => work.do(async () => {
    said = '';
    await revoke(one);
    invitations = invitations.filter((other) => other !== one);
    const asked = client.POST('/api/v1/organizations/{organization}/invitations', { params: { path: { organization: of } }, body: { email: one.email, role: one.role ?? 'scanner' } });
    const made = await given(asked).catch((error) => {
      // Nobody is forgotten who is not invited any more.
      text = [text, one.email].filter(Boolean).join(', ');
      throw error;
    });
    invitations = [...invitations, made];
    said = word(made.by_email === false ? 'staff.renew.done' : 'staff.again.done', { email: one.email });
  });
</script>

<Head title={word('staff.title')} sub={members ? word('staff.sub', { n: members.length }) : ''} />
{#if work.problem}<Refusal problem={work.problem} retry={members ? undefined : load} />{/if}
{#if said}<div class="note good" role="status"><p>{said}</p></div>{/if}
{#if members}
  <div class="cols">
    <section class="card">
      <table class="list-table cards stacked">
        <thead><tr><th scope="col">{word('staff.person')}</th><th scope="col">{word('staff.role')}</th><th scope="col"><span class="vh">{word('staff.actions')}</span></th></tr></thead>
        <tbody>
          {#each members as one (one.id)}
            <tr data-member={one.email}>
              <th scope="row" class="whole">{one.name}{#if isMe(one)}{' '}<span class="tag on">{word('staff.you')}</span>{/if}<br /><span class="small dim">{one.email}</span></th>
              <td class="whole">{tell(`member.${one.role}`)}<br /><span class="small dim">{word(one.role === 'owner' && owners === 1 ? 'staff.last' : `staff.does.${one.role}`)}</span></td>
              <td>{#if one.role !== 'owner' || owners > 1}<span class="acts">
                <button type="button" disabled={work.busy} aria-label={word('staff.change.of', { name: one.name })} onclick={() => (dialog = { member: one, isRemoval: false })}>{word('staff.change')}</button>
                <button type="button" disabled={work.busy} aria-label={isMe(one) ? undefined : word('staff.remove.of', { name: one.name })} onclick={() => (dialog = { member: one, isRemoval: true })}>{word(isMe(one) ? 'staff.leave' : 'staff.remove')}</button></span>{/if}</td>
            </tr>
          {/each}
          {#each invitations as one (one.id)}
            {@const link = one.link ?? links[one.id]}
            <tr data-invited={one.email}>
              <th scope="row" class="whole">{one.email}<br /><span class="small dim">{word(one.by_email === false ? 'staff.unsent' : 'staff.invited', { when: dateOnly(one.ends_at) })}</span></th>
              <td class="whole">{#if one.role}{tell(`member.${one.role}`)}<br /><span class="small dim">{word(`staff.does.${one.role}`)}</span>{/if}</td>
              <td>{#if link}<InvitationLink {link} />{/if}<span class="acts">
                <button type="button" disabled={work.busy} aria-label={word(one.by_email === false ? 'staff.renew.of' : 'staff.again.of', { name: one.email })} onclick={() => again(one)}>{word(one.by_email === false ? 'staff.renew' : 'staff.again')}</button>
                <button type="button" disabled={work.busy} aria-label={word('staff.revoke.of', { name: one.email })} onclick={() => takeBack(one)}>{word('staff.revoke')}</button></span></td>
            </tr>
          {/each}
        </tbody>
      </table>
    </section>
    <Invite {here} bind:text oninvited={(made) => (links[made.id] = made.link)} onsent={load} />
  </div>
{:else if !work.problem}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}
{#if dialog}
  <!-- Owners who change their own role or leave see other pages from then on. -->
  <MemberChangeDialog {...dialog} organization={of} houseName={house} isSelf={isMe(dialog.member)} ondone={isMe(dialog.member) ? () => location.assign('/admin') : closeDialog} onclose={closeDialog} />
{/if}

<style>
  th, td { overflow-wrap: anywhere; }
  th .small { font-weight: 400; }
  @media (min-width: 40.01em) { tbody th { min-inline-size: 13rem; } }
  @media (min-width: 73.76em) { tbody th { inline-size: 40%; } td.whole { inline-size: 32%; } .acts { flex-wrap: wrap; } }
  td:last-child { overflow-wrap: normal; }
  tbody td { padding-block: var(--s2); }
  .cols { grid-template-columns: minmax(0, 1fr); }
  @media (min-width: 84em) { .cols { grid-template-columns: minmax(0, 1fr) 22rem; } }
</style>
