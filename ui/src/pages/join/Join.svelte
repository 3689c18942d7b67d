<!-- Buying, renewing or giving a membership without tickets. -->
<script lang="ts">
  import { basketItems } from '../../basket/store.svelte';
  import { say } from '../../i18n/words.svelte';
  import OwnPage from '../../lines/buying/OwnPage.svelte';
  import AlreadyJoined from '../../members/AlreadyJoined.svelte';
  import { type Member, type PricedScheme, readMember, readSchemes } from '../../members/api';
  import { hasJoined } from '../../members/joined.svelte';
  import { currentMemberships } from '../../members/rules';
  import { tell } from '../../members/words';
  import { ofHouse } from '../../parts/brand.svelte';
  import { here } from '../../router.svelte';
  import JoinForm from './JoinForm.svelte';

  let { id: _ }: { id: string } = $props();
  const query = new URLSearchParams(here.query);
  let schemes: PricedScheme[] = $state.raw([]);
  let member: Member | undefined = $state.raw();
  let wantsAnother = $state(query.has('gift'));
  const isMember = $derived(currentMemberships(member).length > 0);
  const isJoined = $derived(!isMember && schemes.some(({ id }) => hasJoined(id)));
  const title = $derived(isJoined || member?.memberships.length ? say('nav.join') : tell('join.title'));

  async function read(organization: string | undefined): Promise<boolean> {
    [schemes, member] = await Promise.all([
      organization ? readSchemes(organization) : [],
      readMember(organization, query.get('customer') ?? undefined).catch(() => undefined),
    ]);
    return schemes.length > 0;
  }
</script>

<OwnPage offering="sells_memberships" {title} none={tell('join.none')} {read}>
  {#snippet lead(organization)}
    {#if isJoined && organization && !wantsAnother}<AlreadyJoined {organization} />
    {:else}<p>{tell(isJoined ? 'joined' : 'join.already')} <a href="/member{ofHouse()}">{tell('join.card')}</a></p>{/if}
  {/snippet}
  {#snippet children(organization)}
    {#if isJoined && !wantsAnother}
      <p>
        <button class="button quiet small" type="button" onclick={() => (wantsAnother = true)}>
          {tell('joined.another')}
        </button>
      </p>
    {:else}
      {#if !isJoined && !isMember && basketItems().some((item) => item.organization === organization)}
        <p class="note">{tell('join.basket')} <a href="/basket">{tell('join.basket.go')}</a></p>
      {/if}
      <JoinForm {organization} {schemes} {member} />
    {/if}
  {/snippet}
</OwnPage>
