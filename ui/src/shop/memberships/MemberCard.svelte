<!-- A member's card, what it gives, and the way to renew it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { asAddress } from '$lib/api/pictures';
  import { date, money } from '$lib/i18n/format';
  import { isOnSale, type Member } from '$domain/memberships/membership-api';
  import MembershipBenefitList from './MembershipBenefitList.svelte';
  import { isValid } from '$domain/memberships/presale-rules';
  import { t } from 'texts:members';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Filled from '$lib/components/Filled.svelte';

  type Props = {
    card: Schemas['CustomerMembership'];
    member: Member;
    house: string;
    isReminded?: boolean;
    /** In a list, a valid card only links to its page. */
    isBrief?: boolean;
  };
  let { card, member, house, isReminded = false, isBrief = false }: Props = $props();
  const scheme = $derived(member.schemes.find(({ id }) => id === card.scheme));
  const isGood = $derived(isValid(card.state));
  const isCancelled = $derived(isGood && card.cancelled);
  const validity = $derived.by(() => {
    if (isCancelled) return 'member.cancelled';
    if (isGood) return 'member.until';
    return card.state === 'lapsed' ? 'member.lapsed' : 'member.ended';
  });
  const until = $derived(date(card.valid_until ?? '', 'UTC', { day: 'numeric', month: 'long', year: 'numeric' }));
</script>

<section class="stack" data-card={card.state}>
  <div class={['card', { over: !isGood }]}>
    <div>
      <div class="small">{house}</div>
      <svelte:element this={isBrief ? 'h3' : 'h2'} class="scheme">{inLanguage(card.scheme_name)}</svelte:element>
    </div>
    <div class="row">
      <div>
        <div class="small">{t('members.member.number')}</div>
        <div class="number" translate="no">{card.number}</div>
      </div>
      {#if card.qr_svg && isGood}<img src={asAddress(card.qr_svg)} alt="" />{/if}
    </div>
    {#if card.visits && isGood}<strong data-visits>
        {t('members.visits.left', { left: card.visits_left ?? 0, n: card.visits })}
      </strong>{/if}
    <div class="row">
      <strong translate="no">{member.name}</strong>
      <span>
        <Filled text={t(`members.${validity}`)} day={until} />
      </span>
    </div>
  </div>
  {#if isBrief && isGood}
    <p><a href="/member?of={member.organization}">{t('members.join.card')}</a></p>
  {:else if scheme && isGood}<div><MembershipBenefitList {scheme} /></div>{/if}
  {#if scheme && isOnSale(scheme) && card.state !== 'upcoming' && !isCancelled && !(isBrief && isGood)}
    <p>
      <a
        class={['button', { main: isReminded || !isGood }]}
        href="/join?of={scheme.organization}&scheme={scheme.id}&customer={member.customer}"
      >
        <span>
          <Filled
            text={t(scheme.tickets_in_all ? 'members.visits.another' : 'members.member.renew')}
            price={money(scheme.price, true)}
          />
        </span>
      </a>
    </p>
    {#if isGood && !scheme.tickets_in_all}<p class="small dim">{t('members.member.renew.more')}</p>{/if}
  {/if}
</section>

<style>
  .card {
    display: grid;
    gap: var(--s5);
    max-inline-size: 28rem;
    padding: var(--s5);
    border: 1px solid transparent;
    border-radius: 1.25rem;
    background: var(--accent);
    color: var(--on-accent);
    overflow-wrap: anywhere;
  }
  .over {
    background: var(--soft);
    color: var(--ink-2);
  }
  .scheme {
    margin: 0;
    color: inherit;
  }
  .number {
    font: 750 var(--t-xl) / 1.1 var(--display);
    letter-spacing: 0.04em;
  }
  img {
    inline-size: 6.5rem;
    border-radius: var(--r-paper);
    background: #fff;
  }
  .row {
    justify-content: space-between;
  }
</style>
