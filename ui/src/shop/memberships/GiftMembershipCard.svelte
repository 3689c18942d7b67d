<!-- A gift membership as it is given away. Whoever has opened its link needs that link only on paper. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { asAddress } from '$lib/api/pictures';
  import { inLanguage } from '$lib/components/brand.svelte';
  import GiftPresentationCard from '$shop/payments/GiftPresentationCard.svelte';
  import MembershipBenefitList from './MembershipBenefitList.svelte';
  import { t } from 'texts:members';

  type Props = { gift: Schemas['GiftMembership']; url: string; isOpened?: boolean };
  let { gift, url, isOpened = false }: Props = $props();
</script>

<GiftPresentationCard title={t('members.present.card')} worth={inLanguage(gift.scheme.name)} message={gift.message}>
  <div class="about">
    <MembershipBenefitList scheme={gift.scheme} />
    <p class="small">{t('members.present.months', { n: gift.months })}</p>
  </div>
  <div class={['link', { opened: isOpened }]}>
    <img src={asAddress(gift.qr_svg)} alt="" />
    <p class="small">{t('members.present.how')}<br /><span translate="no" data-gift-link>{url}</span></p>
  </div>
</GiftPresentationCard>

<style>
  .about {
    white-space: normal;
  }
  p {
    margin-block: 0;
  }
  .link {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s3);
  }
  .link p {
    flex: 1 1 12rem;
  }
  span {
    font-family: ui-monospace, monospace;
  }
  img {
    inline-size: 10rem;
  }
  @media screen {
    .opened {
      display: none;
    }
  }
</style>
