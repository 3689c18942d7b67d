<!-- Adds a customer, or changes one without overwriting a colleague's changes unnoticed. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '../../api/client';
  import { say } from '../../i18n/words.svelte';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import Refusal from '../Refusal.svelte';
  import { type Bookings, countBookings } from './bookings';
  import { type Details, pathOf, type Profile } from './customer';
  import { changedFields, formOf, patchOf } from './form';
  import UpdateBookings from './UpdateBookings.svelte';
  import { word } from 'texts:admin-customers';

  /** `onstale` reads `customer` and `etag` again. */
  type Props = {
    customer?: Profile;
    etag?: string;
    onstale?: () => Promise<void>;
    onsaved: (saved: Profile, bookings: Bookings) => unknown;
    onno: () => void;
  };
  let { customer, etag, onstale, onsaved, onno }: Props = $props();
  const TEXTS = [
    ['postal_address', 500],
    ['access_needs', 5000],
    ['notes', 5000],
  ] as const;
  const work = new Work();
  const before = untrack(() => formOf(customer));
  const form = $state({ ...before });
  const latest = $derived(formOf(customer));
  const patch = $derived(patchOf(before, form));
  let updatesBookings = $state(true);

  const save = () =>
    work.do(async () => {
      const body = patch as Details;
      // Save may be pressed before the box has appeared, or while it shows the number for an earlier input.
      const count = customer ? await countBookings(customer.id, body) : 0;
      const areUpdated = updatesBookings && count > 0;
      const query = areUpdated ? { update_bookings: true } : {};
      const request = customer
        ? client.PATCH('/api/v1/customers/{customer}', {
            params: { ...pathOf(customer.id).params, query },
            headers: { 'if-match': etag },
            body,
          })
        : client.POST('/api/v1/customers', { body });
      if ((await request).response.status === 412) await onstale?.();
      await onsaved(await given(request), { count, areUpdated });
    });
</script>

<Confirm title={word(customer ? 'cus.edit' : 'cus.add')} does={say('save')} busy={work.busy} onyes={save} {onno}>
  <div class="fields">
    <label class="field">
      <span>{word('cus.field.name')}</span><input
        required={!form.emails.trim()}
        maxlength="200"
        autocomplete="off"
        bind:value={form.name}
      />
    </label>
    <label class="field">
      <span>{word('cus.field.phone')}</span><input
        type="tel"
        maxlength="64"
        autocomplete="off"
        bind:value={form.phone}
      />
    </label>
  </div>
  <label class="check"><input type="checkbox" bind:checked={form.institution} />{word('cus.field.institution')}</label>
  {#each ['emails', 'tags'] as const as field (field)}
    <label class="field">
      <span>{word(`cus.field.${field}`)}</span>
      <input autocomplete="off" autocapitalize="off" spellcheck="false" bind:value={form[field]} />
      <span class="hint">{word(`cus.field.${field}.hint`)}</span>
    </label>
    {#if customer && field === 'emails'}<UpdateBookings
        customer={customer.id}
        {patch}
        bind:checked={updatesBookings}
      />{/if}
  {/each}
  {#each TEXTS as [field, maxlength] (field)}
    <label class="field">
      <span>{word(`cus.field.${field}`)}</span><textarea rows="2" {maxlength} bind:value={form[field]}></textarea>
    </label>
  {/each}
  {#if work.problem?.status === 412}
    <div class="note warn" role="alert">
      <p>{word('cus.stale')}</p>
      {#each changedFields(before, latest) as field (field)}
        {@const value = latest[field]}
        <p><strong>{word(`cus.field.${field}`)}:</strong> {value === true ? say('yes') : value || '–'}</p>
      {/each}
    </div>
  {:else if work.problem?.reason === 'email-of-other-customer'}
    <p class="note bad" role="alert">{word('cus.email_taken')}</p>
  {:else if work.problem?.pointer?.startsWith('/emails/')}
    <p class="note bad" role="alert">{say('form.email.wrong')}</p>
  {:else if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
