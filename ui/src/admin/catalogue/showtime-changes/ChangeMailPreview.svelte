<!-- The e-mail that one customer will get, and the customers who cannot get one. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { download } from '$lib/components/download';
  import Exact from '$lib/components/Exact.svelte';
  import { t } from 'texts:admin-changes';

  type Props = {
    customers: Schemas['ChangeCustomers'];
    email: Schemas['ChangePreview']['email'];
    hasMailServer: boolean;
  };
  let { customers, email, hasMailServer }: Props = $props();
  const NAMED_MAX = 5;
  const unpaid = $derived(customers.reservations + customers.pending_orders);

  function saveList(): void {
    const lines = customers.to_phone.map(({ name, phone, email }) => `${name}\t${phone ?? ''}\t${email ?? ''}\n`);
    download(new Blob(lines, { type: 'text/plain;charset=utf-8' }), 'customers.txt');
  }
</script>

<section class="stack" aria-labelledby="preview-customers">
  <h3 id="preview-customers">
    {customers.by_email ? t('change.mail', { n: customers.by_email }) : t('change.customers')}
  </h3>
  {#if customers.by_email && !hasMailServer}<p class="note warn">{t('change.mail.none')}</p>{/if}
  {#if unpaid}<p>{t('change.mail.unpaid', { n: unpaid })}</p>{/if}
  {#if customers.without_email}
    <p class="note warn">{t('change.phone', { n: customers.without_email })}</p>
  {/if}
  {#if customers.to_phone.length}
    <ul class="plain" aria-label={t('change.phone.people')}>
      {#each customers.to_phone.slice(0, NAMED_MAX) as person, index (index)}
        <li><Exact text={[person.name, person.phone || person.email].filter(Boolean).join(' · ')} /></li>
      {/each}
      {#if customers.to_phone.length > NAMED_MAX}
        <li class="dim">{t('change.phone.more', { n: customers.to_phone.length - NAMED_MAX })}</li>
      {/if}
    </ul>
    <p>{t('change.phone.stays')}</p>
    <button class="button" type="button" onclick={saveList}>
      {t('change.phone.list', { n: customers.to_phone.length })}
    </button>
  {/if}
  {#if email}
    <article class="card">
      <header>
        <span class="dim">{t('change.mail.to', { address: email.to })}</span><strong>
          <Exact text={email.subject} />
        </strong>
      </header>
      <!-- The content security policy would strip the HTML version of its styles. -->
      <div class="in" translate="no">{email.text}</div>
    </article>
  {/if}
</section>

<style>
  section {
    gap: var(--s3);
    padding: var(--gap) var(--gutter);
    background: var(--soft);
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: var(--t-l);
  }
  .note,
  ul {
    margin: 0;
  }
  header {
    display: grid;
    gap: var(--s1);
    padding-block: var(--s3);
  }
  .in {
    white-space: pre-wrap;
  }
</style>
