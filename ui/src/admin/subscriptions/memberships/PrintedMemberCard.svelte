<!-- A member's card on paper, in the size of a bank card. -->
<script lang="ts">
  import { asAddress } from '$lib/api/pictures';
  import { calendarDay } from '$admin/kit/money/format';
  import { organizationName } from '$admin/shared/books/organization';
  import type { Membership } from '$admin/shared/subscriptions/read-memberships';
  import { t } from 'texts:admin-memberships';

  let { membership }: { membership: Membership } = $props();
</script>

<article translate="no">
  <div>{organizationName()}</div>
  <div class="title">{membership.scheme_name}</div>
  <div class="holder">
    <div>
      <div>{membership.name}</div>
      <div class="number">{membership.number}</div>
      <div>{t('mem.card.until', { day: calendarDay(membership.valid_until ?? '') })}</div>
    </div>
    {#if membership.qr_svg}<img src={asAddress(membership.qr_svg)} alt="" />{/if}
  </div>
</article>

<style>
  article {
    display: grid;
    align-content: center;
    gap: 1mm;
    width: 85.6mm;
    max-width: 100%;
    min-height: 54mm;
    padding: 5mm;
    border: 1px solid #000;
    border-radius: 3mm;
    font: 10pt/1.3 var(--text);
    overflow-wrap: anywhere;
  }
  .holder {
    display: flex;
    justify-content: space-between;
    align-items: center;
  }
  img {
    flex: none;
    width: 24mm;
  }
  .title {
    font-size: 15pt;
    font-weight: 700;
  }
  .number {
    font:
      650 13pt/1.4 ui-monospace,
      monospace;
  }
</style>
