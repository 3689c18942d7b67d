<!-- A customer's renewals and places on the waitlists of subscriptions. Each leads to where staff answer for them. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { wantedBy } from './seat-right-text';
  import { deadline, readRights, renewalLink, type Right, seatsOf } from './renewal';
  import SeatRightStateBadge from './SeatRightStateBadge.svelte';
  import { t } from 'texts:admin-renewal';

  let { customer }: { customer: string } = $props();
  const isWorthShowing = ({ seats, state }: Right) => seats.length > 0 || state !== 'ended';
  const all = new Query(
    () => ({ customer }),
    (of) => readRights(of),
  );
  const rights = $derived(all.value?.filter(isWorthShowing) ?? []);
</script>

{#if all.problem}<Refusal problem={all.problem} retry={all.reload} />{/if}
{#if rights.length}
  <section class="card" data-rights>
    <header><h2>{t('renew.of_customer')}</h2></header>
    <ul class="plain todo">
      {#each rights as right (right.id)}
        <li>
          <div>
            <a href={renewalLink(right.package, 'renewal', { right: right.id })}>
              <strong>{right.package_name}</strong>
            </a>
            <SeatRightStateBadge {right} /><br />
            <Exact
              text={[seatsOf(right) || wantedBy(right, []), right.price && money(right.price)]
                .filter(Boolean)
                .join(' · ')}
            />
            {#if right.state === 'open' && right.answer_by}
              <div class="small dim">
                {t('renew.form.answerBy')}
                <Exact text={deadline(right.answer_by, right.dates?.[0]?.zone ?? 'UTC')} />
              </div>
            {/if}
          </div>
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  li {
    overflow-wrap: anywhere;
  }
</style>
