<!-- Customers, one in each row. -->
<script lang="ts">
  import { CHANNELS } from '$domain/marketing/channels';
  import Exact from '$lib/components/Exact.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import DataTable from '$admin/kit/DataTable.svelte';
  import MembershipBadges from '$admin/shared/customers/MembershipBadges.svelte';
  import { type Customer, customerName, numberText, startOf } from '$admin/shared/customers/customer';
  import { t } from 'texts:admin-customers';

  let { customers, showsLastDays }: { customers: Customer[]; showsLastDays: boolean } = $props();
  const allowed = ({ consents }: Customer) =>
    CHANNELS.filter((one) => consents.some(({ channel, state }) => channel === one && state === 'granted'))
      .map((one) => t(`cus.channel.${one}`))
      .join(', ');
</script>

<DataTable
  class="cards stacked"
  columns={[
    t('cus.customer'),
    t('cus.next_visit'),
    { name: t('cus.visits'), class: 'n' },
    { name: t('cus.marketing'), class: 'wide-only' },
  ]}
  rows={customers}
>
  {#snippet row(one)}
    <tr data-customer>
      <td class="whole">
        <a href="/admin/customer/{one.id}">{customerName(one)}</a>
        {#if showsLastDays}
          {#each one.memberships ?? [] as membership (membership.scheme)}
            <MembershipBadges customer={{ memberships: [membership] }} />
            <span class="small" data-last-day>
              {t('cus.last_day', { day: calendarDay(membership.valid_until) })}
            </span>
          {/each}
        {:else}<MembershipBadges customer={one} />{/if}
        {#each one.tags as tag (tag)}<span class="tag">{tag}</span>{/each}
        {#if one.access_needs}<span class="tag">{t('cus.field.access_needs')}</span>{/if}
        {#if one.totals.unpaid.length}<span class="tag warn">{t('cus.segment.unpaid')}</span>{/if}
        {#if one.totals.owed.length}<span class="tag bad">{t('cus.segment.owed')}</span>{/if}
        <div class="small dim">
          {[numberText(one), one.emails[0] ?? t('cus.no_email'), one.phone].filter(Boolean).join(' · ')}
        </div>
      </td>
      <td class="whole">
        {#if one.next_visit}
          {one.next_visit.title}
          <div class="small dim">
            <Exact text={one.next_visit.postponed ? t('cus.postponed') : startOf(one.next_visit)} />
          </div>
        {:else}<span class="dim">{t('cus.next.none')}</span>{/if}
      </td>
      <td class="n" data-name={t('cus.visits')}>{one.totals.visits}</td>
      <td class="wide-only">{allowed(one) || '–'}</td>
    </tr>
  {/snippet}
</DataTable>

<style>
  .whole {
    overflow-wrap: anywhere;
  }
  td:first-child {
    flex-basis: 100%;
  }
  .tag {
    margin-inline-start: var(--s1);
  }
</style>
