<!-- Personal data of buyers: deleting somebody's, how long it is kept, and what is stored where. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization, role } from '$admin/shared/session/session.svelte';
  import AlsoErased from './ErasureScopeNotice.svelte';
  import Kept from './KeptRecordsNotice.svelte';
  import OpenMoney from './OpenBalanceWarning.svelte';
  import SharedAddress from './SharedAddressPicker.svelte';
  import { tell, type Key as PrivacyKey } from 'texts:admin-privacy';

  let { id: _ }: { id: string } = $props();
  const MONTHS = [1, 3, 6, 12, 24, 36, 60, 120];
  const ROWS = ['customers', 'invoices', 'transfers', 'mails', 'waitlist', 'accounts', 'log', 'backups'] as const;
  const path = { params: { path: { organization: organization() ?? '' } } };
  const [finding, keeping] = [new Work(), new Work()];

  let ready = $state(false);
  let email = $state('');
  let found: (Schemas['Erasure'] & { email: string }) | undefined = $state.raw();
  let sought = $state('');
  let asks = $state(false);
  const isShared = $derived(finding.problem?.reason === 'shared-address');
  let kept: number | undefined = $state();
  let months = $state('');
  let saves = $state(false);
  let saved = $state(false);

  void keeping.do(async () => {
    const rule = await given(client.GET('/api/v1/organizations/{organization}/retention', path));
    kept = rule.months ?? undefined;
    months = String(kept ?? '');
    ready = true;
  });
  const choices = $derived([...new Set([...MONTHS, ...(kept ? [kept] : [])])].sort((a, b) => a - b));

  const erase = (preview: boolean) => finding.do(async () => {
    const whose = preview ? email.trim() : (found?.email ?? '');
    sought = whose;
    found = { ...(await given(client.POST('/api/v1/organizations/{organization}/erasures', { ...path, body: { email: whose, preview } }))), email: whose };
    asks = false;
    if (!preview) email = '';
  });
  const save = () => keeping.do(async () => {
    const rule = await given(client.PUT('/api/v1/organizations/{organization}/retention', { ...path, body: { months: Number(months) || null } }));
    kept = rule.months ?? undefined;
    [saves, saved] = [false, true];
  });
  const chosen = (event: SubmitEvent) => {
    event.preventDefault();
    saved = false;
    // Only a time that is shorter deletes anything.
    if (Number(months) && (!kept || Number(months) < kept)) saves = true;
    else void save();
  };
</script>

{#if ready}
  <Head title={tell('privacy')} sub={tell('privacy.lead')} />
  <section class="slip stack">
    <h2 class="rule">{tell('privacy.erase')}</h2>
    <p class="dim">{tell('privacy.erase.hint')}</p>
    {#if finding.problem && !isShared}<Refusal problem={finding.problem} />{/if}
    <form class="row" onsubmit={(e) => { e.preventDefault(); void erase(true); }}>
      <label class="field"><span>{tell('privacy.email')}</span><input type="email" required maxlength="200" autocomplete="off" bind:value={email} /></label>
      <button class="button" disabled={finding.busy}>{tell('privacy.find')}</button>
    </form>
    {#if isShared}<SharedAddress email={sought} />{/if}
    <div role="status" hidden={isShared}>
      {#if found?.erased}
        <p>{tell('privacy.done', { email: found.email })}</p>
        <Kept {found} />
      {:else if found}
        <div class="slip stack">
          <p>{found.orders ? tell('privacy.orders', { n: found.orders, email: found.email }) : tell('privacy.none', { email: found.email })}</p>
          <OpenMoney {found} />
          <AlsoErased {found} />
          {#if found.tickets_to_come}<p>{tell('privacy.coming', { n: found.tickets_to_come })}</p>{/if}
          <p><button class="button" type="button" disabled={finding.busy} onclick={() => (asks = true)}>{tell('privacy.do')}</button></p>
        </div>
      {/if}
    </div>
  </section>

  <section class="slip stack">
    <h2 class="rule">{tell('privacy.keep')}</h2>
    <p class="dim">{tell('privacy.keep.hint')}</p>
    {#if keeping.problem}<Refusal problem={keeping.problem} />{/if}
    <form class="row" onsubmit={chosen}>
      <label class="field"><span class="vh">{tell('privacy.keep')}</span>
        <select bind:value={months} disabled={role() !== 'owner'}>
          <option value="">{tell('privacy.keep.never')}</option>
          {#each choices as choice (choice)}<option value={String(choice)}>{tell('privacy.keep.months', { n: choice })}</option>{/each}
        </select>
      </label>
      {#if role() === 'owner'}<button class="button" disabled={keeping.busy}>{tell('privacy.keep.save')}</button>{/if}
    </form>
    {#if saved}<p role="status">{tell('privacy.keep.saved')}</p>{/if}
  </section>

  <section class="slip">
    <h2 class="rule">{tell('privacy.where')}</h2>
    <div class="table-scroll" tabindex="-1">
      <table class="list-table cards">
        <thead><tr><th scope="col">{tell('privacy.what')}</th><th scope="col">{tell('privacy.place')}</th><th scope="col">{tell('privacy.long')}</th></tr></thead>
        <tbody>
          <tr><td class="whole">{tell('privacy.row.orders')}</td><td data-name={tell('privacy.place')}>{tell('privacy.row.orders.place')}</td>
            <td data-name={tell('privacy.long')}>{kept ? tell('privacy.keep.months', { n: kept }) : tell('privacy.row.orders.never')}</td></tr>
          {#each ROWS as row (row)}
            <tr><td class="whole">{tell(`privacy.row.${row}`)}</td><td data-name={tell('privacy.place')}>{tell(`privacy.row.${row}.place` as PrivacyKey)}</td>
              <td data-name={tell('privacy.long')}>{tell(`privacy.row.${row}.long` as PrivacyKey)}</td></tr>
          {/each}
        </tbody>
      </table>
    </div>
  </section>
{/if}
{#if asks && found}
  <Confirm title={tell('privacy.sure', { email: found.email })} does={tell('privacy.do')} busy={finding.busy} onyes={() => erase(false)} onno={() => (asks = false)}><OpenMoney {found} /><AlsoErased {found} /><p>{tell('privacy.sure.more')}</p></Confirm>
{/if}
{#if saves}
  <Confirm title={tell('privacy.keep.sure', { n: Number(months) })} does={tell('privacy.keep.save')} busy={keeping.busy} onyes={save} onno={() => (saves = false)}><p>{tell('privacy.keep.sure.more')}</p></Confirm>
{/if}

<style>
  section { max-inline-size: 760px; margin-block-end: var(--s6); }
  .row { align-items: end; }
  select { min-inline-size: 14rem; }
</style>
