<!-- Separates two customers, and puts right what was booked and spent while they were one. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import BookingOwnerPicker from './BookingOwnerPicker.svelte';
  import { customerName, pairOf, type Profile } from '$admin/shared/customers/customer';
  import { type Names, opposite } from './unmerge';
  import { t } from 'texts:admin-customers';

  type Props = {
    customer: Profile;
    other: Schemas['CustomerRecord'];
    ondone: () => Promise<unknown>;
    onno: () => void;
  };
  let { customer, other, ondone, onno }: Props = $props();
  // The page behind the dialog reads its customer again afterwards, which must not start another preview.
  const [request, keptName, otherName] = untrack(
    () => [pairOf(customer.id, other.id), customerName(customer), customerName(other)] as const,
  );
  const names: Names =
    keptName === otherName
      ? {
          customer: t('cus.unmerge.kept', { name: keptName }),
          other: t('cus.unmerge.other', { name: otherName }),
        }
      : { customer: keptName, other: otherName };
  let move: string[] = $state.raw([]);
  const separated = new Query(
    () => ({ move, correct_contacts: false, restore_credit: false }),
    (body) => given(client.POST('/api/v1/customers/{customer}/merges/{other}/undo/preview', { ...request, body })),
  );
  const { value: preview, problem } = $derived(separated);
  let correctsContacts = $state(true);
  let restoresCredit = $state(true);
  const misaddressed = $derived(preview?.bookings.filter(({ wrong_contact }) => wrong_contact) ?? []);

  function toggle(id: string): void {
    move = move.includes(id) ? move.filter((one) => one !== id) : [...move, id];
  }
  // Only what the dialog has shown is put right, even if something was booked since it opened.
  const body = $derived({
    move,
    correct_contacts: correctsContacts && misaddressed.length > 0,
    restore_credit: restoresCredit && !!preview?.credit.length,
  });
  async function undo(headers: Record<string, string>): Promise<void> {
    await given(client.POST('/api/v1/customers/{customer}/merges/{other}/undo', { ...request, headers, body }));
    await ondone();
  }
</script>

<ActionDialog
  title={t('cus.unmerge')}
  does={t('cus.unmerge')}
  ready={separated.isCurrent}
  request={body}
  run={undo}
  {onno}
>
  <p>{t('cus.unmerge.more', { name: otherName })}</p>
  {#if preview?.bookings.length}
    <h3>{t('cus.unmerge.bookings')}</h3>
    {#each preview.bookings as booking (booking.id)}
      <BookingOwnerPicker {booking} {names} onmove={() => toggle(booking.id)} />
    {/each}
  {/if}
  {#if misaddressed.length}
    <div>
      <label class="check strong">
        <input type="checkbox" bind:checked={correctsContacts} />{t('cus.unmerge.contacts')}
      </label>
      {#each misaddressed as { id, booking_reference, title, owner, right_email, right_phone } (id)}
        {const contact = $derived([right_email, right_phone].filter(Boolean).join(', '))}
        <p class="effect">
          <Exact text={booking_reference ?? title} />:
          {#if !correctsContacts}{t('cus.unmerge.contacts.kept', { name: names[opposite(owner)] })}
          {:else if contact}{t('cus.unmerge.contacts.to', { contact })}
          {:else}{t('cus.unmerge.contacts.none', { name: names[opposite(owner)] })}{/if}
        </p>
      {/each}
    </div>
  {/if}
  {#if preview?.credit.length}
    <div>
      <label class="check strong">
        <input type="checkbox" bind:checked={restoresCredit} />{t('cus.unmerge.credit')}
      </label>
      {#each preview.credit as { booking_reference, amount, owner }, n (n)}
        <p class="effect">
          <Filled
            text={t(restoresCredit ? 'cus.unmerge.credit.back' : 'cus.unmerge.credit.kept')}
            owner={names[owner]}
            spender={names[opposite(owner)]}
            amount={money(amount)}
            reference={booking_reference}
          />
        </p>
      {/each}
    </div>
  {/if}
  {#if problem}<Refusal {problem} retry={separated.reload} />{/if}
</ActionDialog>

<style>
  .effect {
    margin-block: 0 var(--s1);
    overflow-wrap: anywhere;
  }
</style>
