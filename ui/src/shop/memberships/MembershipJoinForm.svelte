<!-- Which membership, and for whom. Both are kept in the address, so that they survive a reload. -->
<script lang="ts">
  import { campaign } from '$lib/api/campaign';
  import { client, given, type Schemas } from '$lib/api/client';
  import { t } from 'texts:members+paying';
  import PayerForm, { type Placing } from '$shop/order-lines/buying/PayerForm.svelte';
  import type { Member, PricedScheme } from '$domain/memberships/membership-api';
  import MembershipBenefitList from './MembershipBenefitList.svelte';
  import { notePlaced } from '$domain/memberships/joined.svelte';
  import { currentMemberships } from '$domain/memberships/presale-rules';
  import MembershipPrice from './MembershipPrice.svelte';
  import MembershipStartNowField from './MembershipStartNowField.svelte';
  import { inLanguage } from '$lib/components/brand.svelte';
  import SaleTerms from '$shop/legal/SaleTerms.svelte';
  import { here, rename } from '$lib/navigation/router.svelte';

  type Props = { organization: string; schemes: PricedScheme[]; member: Member | undefined };
  let { organization, schemes, member }: Props = $props();
  const query = $derived(new URLSearchParams(here.query));
  const scheme = $derived(schemes.find(({ id }) => id === query.get('scheme')) ?? (schemes[0] as PricedScheme));
  const isGift = $derived(query.has('gift'));
  const { id } = $derived(scheme);
  const MESSAGE_MAX = 500;
  let message = $state('');
  const memberships = $derived([
    { scheme: id, gift: isGift, message: (isGift && message.trim()) || undefined, start_requested: !isGift },
  ]);
  let start: ReturnType<typeof MembershipStartNowField> | undefined = $state();
  let transfer: Schemas['PaymentOptions']['transfer'] = $state.raw();

  // The price is the scheme's, so the quote is only needed to learn whether a bank transfer is offered.
  $effect(() => {
    const quoted = id;
    given(client.POST('/api/v1/payment-options', { body: { memberships: [{ scheme: quoted }] } })).then(
      (options) => quoted === id && (transfer = options.transfer),
      () => undefined,
    );
  });

  const choose = (chosen: string, asGift: boolean) =>
    rename(`/join?of=${organization}&scheme=${chosen}${asGift ? '&gift' : ''}`);
  async function place({ headers, ...body }: Placing): Promise<Schemas['Order']> {
    const placed = await given(
      client.POST('/api/v1/membership-orders', { headers, body: { ...body, ...campaign, memberships } }),
    );
    notePlaced(placed);
    return placed;
  }
  const labelFor = (method: string) =>
    method === 'free' ? t('members.join.free') : method === 'transfer' ? t('pay.transfer') : t('pay');
</script>

<PayerForm
  {organization}
  buying="membership"
  wanted={memberships}
  total={scheme.price}
  isFree={!scheme.price.amount}
  {transfer}
  known={member && query.has('another') ? { email: member.email, name: '' } : member}
  texts={{
    emailHint: t(isGift ? 'members.join.email.gift' : 'members.join.email'),
    name: t('form.name'),
    none: t('members.join.none'),
  }}
  needsCorrection={() => !!start?.finish()}
  {labelFor}
  {place}
>
  <fieldset class="stack">
    <legend class="vh">{t('members.join.which')}</legend>
    {#each schemes as one (one.id)}
      <div class="panel">
        {#if schemes.length > 1}
          <label class="check">
            <input type="radio" name="scheme" checked={one === scheme} onchange={() => choose(one.id, isGift)} />
            <strong>{inLanguage(one.name)} · <MembershipPrice scheme={one} /></strong>
          </label>
        {:else}<h2>{inLanguage(one.name)} · <MembershipPrice scheme={one} /></h2>{/if}
        <MembershipBenefitList scheme={one} />
        {#each currentMemberships(member).filter((card) => card.scheme === one.id && card.visits) as card (card.id)}
          <p data-visits>
            <strong>{t('members.visits.left', { left: card.visits_left ?? 0, n: card.visits ?? 0 })}</strong>
          </p>
        {/each}
      </div>
    {/each}
  </fieldset>
  <fieldset>
    <legend><strong>{t('members.join.for')}</strong></legend>
    <label class="check">
      <input type="radio" name="for" checked={!isGift} onchange={() => choose(id, false)} />
      {t('members.join.self')}
    </label>
    <label class="check">
      <input type="radio" name="for" checked={isGift} onchange={() => choose(id, true)} />
      {t('members.join.gift')}
    </label>
    {#if isGift}<div class="small dim">{t('members.join.gift.more')}</div>{:else}<div class="small">
        {t(scheme.tickets_in_all ? 'members.visits.further' : 'members.scheme.further')}
      </div>{/if}
  </fieldset>
  {#if isGift}
    <div class="field">
      <label for="message">{t('shop.message')} <span class="dim">({t('optional')})</span></label>
      <textarea
        class="input"
        id="message"
        rows="3"
        maxlength={MESSAGE_MAX}
        aria-describedby="message-about"
        bind:value={message}></textarea>
      <span class="hint" id="message-about">{t('shop.message.hint', { n: MESSAGE_MAX })}</span>
    </div>
  {/if}
  <MembershipStartNowField bind:this={start} {organization} {isGift} />
  {#snippet terms(button)}
    {@render button()}
    <p class="small dim">{t('members.scheme.once')}</p>
    <SaleTerms {organization} hasGift={false} />
  {/snippet}
</PayerForm>

<style>
  h2 {
    font-size: var(--t-l);
  }
</style>
