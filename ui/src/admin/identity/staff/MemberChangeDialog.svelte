<!-- Removes a member or changes their role, and asks what becomes of the API keys and other access that they gave. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import { readGivenAccess } from '$domain/account/given-access';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import GivenAccessList from './GivenAccessList.svelte';
  import { type Choices, countUndecided, MemberChange } from './member-change';
  import { memberChangeRequests } from './member-requests';
  import OpenTillNotice from './OpenTillNotice.svelte';
  import Roles from './Roles.svelte';
  import { t } from 'texts:admin-staff';

  type Props = {
    organization: string;
    houseName: string;
    member: Schemas['Member'];
    isRemoval: boolean;
    /** Whether the member is the owner who is signed in. */
    isSelf: boolean;
    ondone: () => void;
    /** The member may have changed all the same, if the dialog is closed after a failure. */
    onclose: () => void;
  };
  let { organization, houseName, member, isRemoval, isSelf, ondone, onclose }: Props = $props();

  // The dialog is modal, so it is about the same member for as long as it is open.
  const path = untrack(() => ({ organization, user: member.id }));
  let role = $state(untrack(() => member.role));
  let choices: Choices = $state({});
  /** Whether the member has been changed, and only deletions are left to try again. */
  let isMemberChanged = $state(false);

  const newRole = $derived(isRemoval ? undefined : role);
  const hasChange = $derived(newRole !== member.role);
  const givenAccess = new Query(
    () => (hasChange ? { role: newRole } : undefined),
    (input) => readGivenAccess(path, input.role),
  );
  const undecidedCount = $derived(countUndecided(givenAccess.current ?? [], choices));
  const isReady = $derived(givenAccess.isCurrent && !givenAccess.isLoading && undecidedCount === 0);

  const work = new Work();
  const change = new MemberChange(memberChangeRequests(path, () => newRole));

  const wording = $derived.by(() => {
    if (!isRemoval) return { title: t('staff.change.title', { name: member.name }), button: t('staff.change.do') };
    if (isSelf) return { title: t('staff.leave.title', { house: houseName }), button: t('staff.leave') };
    return { title: t('staff.remove.title', { name: member.name }), button: t('staff.remove') };
  });

  async function submit(): Promise<void> {
    if (work.busy || !isReady) return;
    await work.do(() => change.run(givenAccess.current ?? [], choices));
    if (!work.problem) return ondone();
    isMemberChanged = change.step === 'end';
    // A takeover can fail because somebody has deleted a key meanwhile. After a later step the list is not read again,
    // because the member may be gone, and the list is then the only record of what is left to delete.
    if (change.step === 'take_over') await givenAccess.reload();
  }
</script>

<Confirm
  title={wording.title}
  does={isMemberChanged ? t('retry') : wording.button}
  busy={work.busy}
  ready={isReady}
  onyes={submit}
  onno={onclose}
>
  {#if !isRemoval}
    <fieldset disabled={work.busy || isMemberChanged}><Roles bind:role legend={t('staff.role')} /></fieldset>
    {#if isSelf && hasChange}<p>{t('staff.change.me')}</p>{/if}
  {:else}
    <p>{t(isSelf ? 'staff.leave.more' : 'staff.remove.more', { name: member.name, house: houseName })}</p>
    <OpenTillNotice name={member.name} />
  {/if}
  {#if hasChange}
    <Loaded of={givenAccess}>
      {#snippet children(items)}
        {#if items.length}
          <fieldset disabled={work.busy || isMemberChanged}>
            <GivenAccessList {items} memberName={member.name} {isSelf} bind:choices />
          </fieldset>
        {/if}
      {/snippet}
    </Loaded>
  {/if}
  {#if undecidedCount}<p role="status">{t('staff.access.undecided', { n: undecidedCount })}</p>{/if}
  {#if isMemberChanged}<p class="note warn" role="status">{t('staff.access.unfinished')}</p>{/if}
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>

<style>
  /* These fieldsets only disable their content. Without a minimum, a long URL would widen them beyond the dialog. */
  fieldset {
    min-inline-size: 0;
    margin-inline: 0;
    padding: 0;
    border: 0;
  }
</style>
