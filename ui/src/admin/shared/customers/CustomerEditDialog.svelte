<!-- Adds a customer, or changes one without overwriting a colleague's changes unnoticed. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { list } from '$lib/i18n/format';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Field from '$admin/kit/Field.svelte';
  import { LABEL_CHARS_MAX } from '$admin/kit/limits';
  import { replaceCodes } from './replace-codes';
  import AddressChangeNotice from './AddressChangeNotice.svelte';
  import ReplaceCodesCheckbox from './ReplaceCodesCheckbox.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { type Bookings, countBookings } from './bookings';
  import { customerName, type Details, pathOf, type Profile } from './customer';
  import { changedFields, type Form, formOf, patchOf, split } from './customer-form';
  import { type Addresses, emailsExcept } from './household';
  import FollowUpCheckbox from './FollowUpCheckbox.svelte';
  import { Sharing } from './address-sharing.svelte';
  import BookingUpdateCheckbox from './BookingUpdateCheckbox.svelte';
  import { t } from 'texts:admin-customers';

  /** `onstale` reads `customer` and `etag` again. */
  type Props = {
    customer?: Profile;
    /** A new customer joins this one's household. */
    livesWith?: Profile;
    etag?: string;
    onstale?: () => Promise<void>;
    onsaved: (saved: Profile, bookings: Bookings) => unknown;
    onno: () => void;
  };
  let { customer, livesWith, etag, onstale, onsaved, onno }: Props = $props();
  const TEXTS = [
    ['postal_address', 500],
    ['access_needs', 5000],
    ['notes', 5000],
  ] as const;
  const before = untrack(() => formOf(customer));
  const home = untrack(() => customer ?? livesWith);
  const shared = untrack(
    () => livesWith && { emails: livesWith.emails[0] ?? '', postal_address: livesWith.postal_address },
  );
  const form = $state({ ...before, ...shared });
  const addressesOf = ({ emails, postal_address }: Form) => ({ emails: split(emails), postal_address });
  const sharing = new Sharing(home, addressesOf(before), () => addressesOf(form));
  const household = $derived(livesWith?.id ?? (sharing.joinsOwner ? sharing.owner?.id : undefined));
  const latest = $derived(formOf(customer));
  const patch = $derived({ ...patchOf(before, form), ...(household && { household }) });
  let updatesBookings = $state(true);
  let replacesCodes = $state(false);
  const lost = $derived(form.emails.trim() ? emailsExcept(split(before.emails), split(form.emails)) : []);
  const movers = $derived(
    customer && lost.length ? [customer, ...(sharing.moves.emails ? sharing.followers('emails') : [])] : [],
  );
  const exposed = $derived(replacesCodes ? movers : []);

  async function save(headers: Record<string, string>): Promise<void> {
    const body = patch as Details;
    // Save may be pressed before the box has appeared, or while it shows the number for an earlier input.
    const count = customer ? await countBookings(customer.id, body) : 0;
    // A booking that kept the old address would show it the new codes.
    const movesBookings = updatesBookings || exposed.length > 0;
    const areUpdated = movesBookings && count > 0;
    const query = { update_bookings: areUpdated };
    const request = customer
      ? client.PATCH('/api/v1/customers/{customer}', {
          params: { ...pathOf(customer.id).params, query },
          headers: { 'if-match': etag },
          body,
        })
      : client.POST('/api/v1/customers', { headers, body });
    if ((await request).response.status === 412) await onstale?.();
    const saved = await given(request);
    try {
      await sharing.moveOthers(movesBookings);
      for (const owner of exposed) await replaceCodes(owner);
    } catch (error) {
      // This customer has been saved, so another attempt needs their new ETag.
      await onstale?.();
      throw error;
    }
    await onsaved(saved, { count, areUpdated });
  }
</script>

{#snippet move(field: keyof Addresses)}
  {const names = $derived(list(sharing.followers(field).map(customerName)))}
  <FollowUpCheckbox
    label={names && t('cus.household.move', { names })}
    more={t('cus.household.move.more')}
    bind:checked={sharing.moves[field]}
  />
{/snippet}

<ActionDialog
  title={t(customer ? 'cus.edit' : livesWith ? 'cus.household.add' : 'cus.add')}
  does={t('save')}
  request={patch}
  run={save}
  {onno}
>
  {#if livesWith}<p class="dim">{t('cus.household.more')}</p>{/if}
  <div class="fields">
    <label class="field">
      <span>{t('cus.field.name')}</span><input
        required={!form.emails.trim()}
        maxlength="200"
        autocomplete="off"
        bind:value={form.name}
      />
    </label>
    <label class="field">
      <span>{t('cus.field.phone')}</span><input type="tel" maxlength="64" autocomplete="off" bind:value={form.phone} />
    </label>
  </div>
  <div class="fields short">
    {#each ['salutation', 'title', 'number'] as const as field (field)}
      <Field
        label={t(`cus.field.${field}`)}
        hint={field === 'salutation' ? t('cus.field.salutation.hint') : undefined}
        maxlength={LABEL_CHARS_MAX}
        bind:value={form[field]}
      />
    {/each}
  </div>
  <label class="check"><input type="checkbox" bind:checked={form.institution} />{t('cus.field.institution')}</label>
  {#each ['emails', 'tags'] as const as field (field)}
    <label class="field">
      <span>{t(`cus.field.${field}`)}</span>
      <input autocomplete="off" autocapitalize="off" spellcheck="false" bind:value={form[field]} />
      <span class="hint">{t(`cus.field.${field}.hint`)}</span>
    </label>
    {#if field === 'emails' && !livesWith}
      <FollowUpCheckbox
        label={sharing.owner && t('cus.household.share', { name: customerName(sharing.owner) })}
        more={t('cus.household.share.more')}
        bind:checked={sharing.joinsOwner}
      />
    {/if}
    {#if field === 'emails' && customer}
      <AddressChangeNotice before={split(before.emails)} now={split(form.emails)} />
      <ReplaceCodesCheckbox owners={movers} why="address" bind:checked={replacesCodes} />
      {#if !exposed.length}<BookingUpdateCheckbox customer={customer.id} {patch} bind:checked={updatesBookings} />{/if}
      {@render move(field)}
    {/if}
  {/each}
  {#each TEXTS as [field, maxlength] (field)}
    <label class="field">
      <span>{t(`cus.field.${field}`)}</span><textarea rows="2" {maxlength} bind:value={form[field]}></textarea>
    </label>
    {#if field === 'postal_address'}{@render move(field)}{/if}
  {/each}
  {#snippet refusal(problem)}
    {#if problem.status === 412}
      <div class="note warn" role="alert">
        <p>{t('cus.stale')}</p>
        {#each changedFields(before, latest) as field (field)}
          {const value = $derived(latest[field])}
          <p><strong>{t(`cus.field.${field}`)}:</strong> {value === true ? t('yes') : value || '–'}</p>
        {/each}
      </div>
    {:else if problem.reason === 'email-of-other-customer'}
      <p class="note bad" role="alert">{t('cus.email_taken')}</p>
    {:else if problem.pointer?.startsWith('/emails/')}
      <p class="note bad" role="alert">{t('form.email.wrong')}</p>
    {:else}<Refusal {problem} />{/if}
  {/snippet}
</ActionDialog>

<style>
  .short {
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 8rem), 1fr));
  }
</style>
