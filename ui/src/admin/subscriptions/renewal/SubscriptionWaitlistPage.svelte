<!-- The customers who wait for a subscription, in the order in which they are offered seats that come free. -->
<script lang="ts">
  import type { House } from '$domain/seat-map/house';
  import CustomerChooseDialog from '$admin/shared/customers/CustomerChooseDialog.svelte';
  import type { Customer } from '$admin/shared/customers/customer';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import type { Subscription } from '$admin/shared/subscriptions/subscription';
  import SubscriptionTabs from '$admin/subscriptions/packages/SubscriptionTabs.svelte';
  import { wantedBy } from './seat-right-text';
  import type { LiveRenewal } from './live-renewal.svelte';
  import SeatRightDialog from './SeatRightDialog.svelte';
  import { joinWaitlist, type Renewal, type Right } from './renewal';
  import { t } from 'texts:admin+admin-renewal';

  type Props = { live: LiveRenewal; subscription: Subscription; renewal: Renewal; rights: Right[] };
  let { live, subscription, renewal, rights }: Props = $props();
  const PAGE = 50;
  const SEATS_MAX = 10;
  const back = may('manage') ? { href: '/admin/subscriptions', name: t('nav.packages') } : undefined;
  let most = $state(PAGE);
  let opened: Right | undefined = $state.raw();
  let wanted: { quantity: number; accessible: number; tier: string } | undefined = $state();
  const waiting = $derived(rights.filter(({ state }) => state === 'waiting'));
  const tiers: House['tiers'] = $derived(live.house?.tiers ?? []);

  async function add({ id }: Customer): Promise<void> {
    if (!wanted) return;
    await joinWaitlist(live.id, { ...wanted, customer: id, tier: wanted.tier || undefined });
    await live.reload();
    wanted = undefined;
  }
</script>

<Head title={subscription.name} {back} />
<SubscriptionTabs id={live.id} current="waitlist" />
<p class="lead">{t('renew.wait.hint')}</p>
<section class="card" data-waitlist>
  <header>
    <h2>{t('waitlist')}</h2>
    <span class="dim">{waiting.length}</span>
    {#if may('sell')}<button
        class="button push"
        type="button"
        onclick={() => (wanted = { quantity: 2, accessible: 0, tier: '' })}
      >
        {t('renew.wait.add')}
      </button>{/if}
  </header>
  <ol class="plain todo">
    {#each waiting.slice(0, most) as right, at (right.id)}
      <li>
        <span class="dim num">{at + 1}</span>
        <button class="button quiet" type="button" onclick={() => (opened = right)}>{right.name || right.email}</button>
        <span class="small dim push">{wantedBy(right, tiers)}</span>
      </li>
    {:else}<li class="dim">{t('renew.wait.none')}</li>{/each}
  </ol>
  {#if waiting.length > most}<footer>
      <button class="button" type="button" onclick={() => (most += PAGE)}>{t('more')}</button>
    </footer>{/if}
</section>
{#if opened}<SeatRightDialog {live} {renewal} listed={opened} onclose={() => (opened = undefined)} />{/if}
{#if wanted}
  <CustomerChooseDialog
    title={t('renew.wait.title')}
    does={t('renew.wait.do')}
    hint={t('renew.wait.hint')}
    mayAdd
    onchosen={add}
    onno={() => (wanted = undefined)}
  >
    <div class="fields">
      <label class="field">
        <span>{t('renew.seats')}</span><input
          type="number"
          required
          min="1"
          max={SEATS_MAX}
          bind:value={wanted.quantity}
        />
      </label>
      <label class="field">
        <span>{t('renew.wait.accessible')}</span><input
          type="number"
          required
          min="0"
          max={wanted.quantity}
          bind:value={wanted.accessible}
        />
      </label>
      <label class="field">
        <span>{t('renew.band')}</span>
        <select bind:value={wanted.tier}>
          <option value="">{t('renew.any')}</option>
          {#each tiers as { id, name } (id)}<option value={id}>{name}</option>{/each}
        </select>
      </label>
    </div>
  </CustomerChooseDialog>
{/if}

<style>
  li {
    gap: var(--s1);
  }
  li .button {
    text-align: start;
  }
  li .push {
    text-align: end;
  }
</style>
