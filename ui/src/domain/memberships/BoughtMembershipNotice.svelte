<!-- What comes next for a membership that has been paid for: the card, or the ways to pass a gift on. -->
<script lang="ts">
  import SignInLinkForm from '$domain/account/SignInLinkForm.svelte';
  import type { Schemas } from '$lib/api/client';
  import { copy } from '$lib/components/copy';
  import { here } from '$lib/navigation/router.svelte';
  import { readHousehold } from './membership-api';
  import { hasJoined } from './joined.svelte';
  import { currentMemberships } from './presale-rules';
  import { t } from 'texts:members';

  let { membership, order }: { membership: Schemas['BoughtMembership']; order: Schemas['Order'] } = $props();
  const { organization } = $derived(order);
  let isCopied = $state(false);
</script>

{#if membership.gift_url}
  {const url = $derived(membership.gift_url)}
  <div class="small">{t('members.bought.pass')}</div>
  <p class="row no-print">
    <a class="button main small" href="/o/{order.id}?voucher={membership.id}{here.hash}">
      {t('members.present.print')}
    </a>
    <button class="button small" type="button" aria-live="polite" onclick={async () => (isCopied = await copy(url))}>
      {t(isCopied ? 'members.bought.copied' : 'members.bought.copy')}
    </button>
  </p>
{:else if !membership.gift_open}
  <div class="small dim">{t(membership.gift ? 'members.bought.activated' : 'members.bought.card')}</div>
  {#if !membership.gift && hasJoined(membership.scheme)}
    {#await readHousehold(organization).catch(() => []) then people}
      {#if !people.flatMap(currentMemberships).some(({ scheme }) => scheme === membership.scheme)}
        <div class="link" data-joined>
          <SignInLinkForm lead={t('members.welcome')} address={order.buyer.email ?? undefined} />
        </div>
      {/if}
    {/await}
  {/if}
{/if}

<style>
  .link {
    margin-block-start: var(--s3);
  }
  @media print {
    .link {
      display: none;
    }
  }
  p {
    margin-block: var(--s2);
  }
</style>
