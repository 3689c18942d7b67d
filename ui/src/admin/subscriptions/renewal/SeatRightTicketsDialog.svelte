<!-- Offers a subscriber fewer of their seats, or other ticket types. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { howOffered } from './seat-right-text';
  import { faultOf, membersOf, offerOf, type Price, typeOf } from './party';
  import { offer, type Renewal, type Right } from './renewal';
  import { t } from 'texts:admin-renewal';

  type Props = { right: Right; renewal: Renewal; prices: Price[]; ondone: () => Promise<void>; onno: () => void };
  let { right, renewal, prices, ondone, onno }: Props = $props();
  // The renewal is read again and again, which must not reset the form.
  // svelte-ignore state_referenced_locally
  const before = membersOf(right.seats, prices);
  const members = $state(before.map((member) => ({ ...member })));
  const isChanged = $derived(members.some(({ stays, type }, nth) => !stays || type !== before[nth]?.type));
  const fault = $derived(isChanged ? faultOf(members) : undefined);
</script>

<ActionDialog
  title={t('renew.tickets.title', { name: right.name })}
  titleId="tickets-title"
  does={t('renew.tickets.do')}
  ready={isChanged && !fault}
  request={members}
  run={(headers) => offer(right.id, offerOf(members), headers).then(ondone)}
  {onno}
>
  <p>{t('renew.tickets.lead')}</p>
  {#each members as member, nth (nth)}
    <div class="row">
      <label class="check"><input type="checkbox" bind:checked={member.stays} /><Exact text={member.label} /></label>
      <div class="field push">
        <select
          aria-label={t('renew.tickets.type', { seat: member.label })}
          disabled={!member.stays || member.prices.length < 2}
          bind:value={member.type}
        >
          {#each member.prices as price (typeOf(price))}
            <option value={typeOf(price)}>
              {price.ticket_type_name || price.tier_name} · {money(price.current_price)}
            </option>
          {/each}
        </select>
      </div>
    </div>
  {/each}
  {#if fault}<p class="note warn" role="alert">{t(`renew.tickets.${fault}`)}</p>{/if}
  <p class="dim">{howOffered(right, renewal)}</p>
</ActionDialog>
