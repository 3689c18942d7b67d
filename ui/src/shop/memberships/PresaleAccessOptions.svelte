<!-- The ways into a presale: joining, a code, and the link of somebody who is a member or a subscriber already. -->
<script lang="ts">
  import SignInLinkForm from '$domain/account/SignInLinkForm.svelte';
  import type { Schemas } from '$lib/api/client';
  import { seatsLink } from '$lib/navigation/router.svelte';
  import { now } from '$lib/api/now.svelte';
  import { problemOf, told } from '$lib/api/problem';
  import { t } from 'texts:members';
  import { inLanguage } from '$lib/components/brand.svelte';
  import AlreadyJoinedNotice from './AlreadyJoinedNotice.svelte';
  import type { PricedScheme } from '$domain/memberships/membership-api';
  import MembershipBenefitList from './MembershipBenefitList.svelte';
  import { hasJoined, hasJoinedFor } from '$domain/memberships/joined.svelte';
  import MembershipPrice from './MembershipPrice.svelte';
  import { hasBegun, presalesOf, type Sale } from '$domain/memberships/presale-rules';

  type Props = {
    sale: Sale;
    /** Those that the visitor could join. */
    schemes: PricedScheme[];
    /** The schemes whose members alone can book, if there is no public ticket. */
    onlyFor?: string[];
    /** The passes and subscriptions whose holders alone can book. */
    packages?: Schemas['Holders'][];
    /** Absent where a membership cannot be bought with the tickets. */
    onjoin?: (scheme: string) => void;
    /** Says whether the code has a presale. */
    oncode: (code: string) => Promise<boolean>;
  };
  let { sale, schemes, onlyFor = [], packages = [], onjoin, oncode }: Props = $props();
  const id = $props.id();
  const presales = $derived(presalesOf(sale, now()));
  const showtime = $derived(sale.id.startsWith('pkg_') ? undefined : sale.id);
  const isJoined = $derived(hasJoinedFor(presales, schemes));
  let code = $state('');
  let wrong = $state('');

  async function useCode(submitted: SubmitEvent): Promise<void> {
    submitted.preventDefault();
    try {
      wrong = (await oncode(code.trim())) ? '' : t('members.presale.code.wrong');
    } catch (error) {
      wrong = told(problemOf(error));
    }
  }
</script>

{#if isJoined}<AlreadyJoinedNotice organization={sale.organization} {showtime} />{/if}
{#each schemes as scheme (scheme.id)}
  {const presale = $derived(presales.find((one) => one.scheme === scheme.id))}
  {#if (presale || onlyFor.includes(scheme.id)) && !hasJoined(scheme.id)}
    <section>
      <h3>{inLanguage(scheme.name)} · <MembershipPrice {scheme} /></h3>
      <MembershipBenefitList {scheme} />
      {#if onjoin && (presale ? hasBegun(presale.from, now()) : !presales.length)}
        <button class={['button', { main: !isJoined }]} type="button" onclick={() => onjoin(scheme.id)}>
          {t('members.presale.join')}
        </button>
      {:else}
        <p class="small">{t('members.presale.join.first')}</p>
        <a class="button" href="/join?of={sale.organization}&scheme={scheme.id}">{t('members.join.title')}</a>
      {/if}
    </section>
  {/if}
{/each}
{#if presales.some(({ voucher }) => voucher)}
  <form class="field" onsubmit={useCode}>
    <label for={id}>{t('members.presale.code')}</label>
    <div class="row">
      <input
        {id}
        bind:value={code}
        oninput={() => (wrong = '')}
        aria-invalid={!!wrong}
        aria-describedby="{id}-wrong"
        required
        maxlength="32"
        autocomplete="off"
        autocapitalize="characters"
        spellcheck="false"
      />
      <button class="button">{t('voucher.use')}</button>
    </div>
    <span id="{id}-wrong" class={{ wrong }} role="status">{wrong}</span>
  </form>
{/if}
{#if !isJoined && (onlyFor.length || packages.length || presales.some(({ voucher }) => !voucher))}
  <section>
    <h3>{t(packages.length ? 'members.holders.already' : 'members.presale.already')}</h3>
    <SignInLinkForm {showtime} lead={packages.length ? t('members.holders.lead') : undefined} />
  </section>
{/if}
{#if packages.length}
  <section>
    <h3>{t('members.holders.first')}</h3>
    <p class="row">
      {#each packages as { package: id, name } (id)}<a class="button" href={seatsLink(id ?? '')}>{name}</a>{/each}
    </p>
  </section>
{/if}

<style>
  h3 {
    margin-block-end: var(--s2);
    font-size: var(--t-m);
  }
  input {
    flex: 1 1 8rem;
    inline-size: 0;
  }
</style>
