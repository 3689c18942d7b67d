<!-- A gift membership as it is given away. Whoever has opened its link needs that link only on paper. -->
<script lang="ts">
  import type { Schemas } from '../api/client';
  import { asAddress } from '../api/pictures';
  import { inLanguage } from '../parts/brand.svelte';
  import Present from '../paying/Present.svelte';
  import Benefits from './Benefits.svelte';
  import { tell } from './words';

  type Props = { gift: Schemas['GiftMembership']; url: string; isOpened?: boolean };
  let { gift, url, isOpened = false }: Props = $props();
</script>

<Present title={tell('present.card')} worth={inLanguage(gift.scheme.name)} message={gift.message}>
  <div class="about">
    <Benefits scheme={gift.scheme} />
    <p class="small">{tell('present.months', { n: gift.months })}</p>
  </div>
  <div class="link" class:opened={isOpened}>
    <img src={asAddress(gift.qr_svg)} alt="" />
    <p class="small">{tell('present.how')}<br /><span translate="no" data-gift-link>{url}</span></p>
  </div>
</Present>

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
