<!-- The API keys and other access that a change of a member affects, each with the choice to take it over or end it. -->
<script lang="ts">
  import { Query } from '$admin/kit/query.svelte';
  import GivenAccessRow from './GivenAccessRow.svelte';
  import { type Choice, choiceFor, type Choices, type GivenAccess, sortedByKind } from './member-change';
  import { readApiKeys } from './member-requests';
  import { t } from 'texts:admin-staff+given-access';

  type Props = {
    items: GivenAccess[];
    memberName: string;
    /** Whether the member is the owner who is signed in, and who therefore cannot take anything over. */
    isSelf: boolean;
    choices: Choices;
  };
  let { items, memberName, isSelf, choices = $bindable() }: Props = $props();
  const listId = $props.id();

  // These only help to tell keys of the same name apart, so the list does without them if they cannot be read.
  const apiKeys = new Query(() => items.some(({ kind }) => kind === 'api_key') || undefined, readApiKeys);

  const madeByMember = $derived(sortedByKind(items.filter((access) => access.ends)));
  const ofUnknownMaker = $derived(sortedByKind(items.filter((access) => !access.ends)));
  const withSecret = $derived(items.filter(({ kind }) => kind === 'api_key' || kind === 'app'));

  function chooseForAll(group: GivenAccess[], choice: Choice): void {
    for (const access of group) choices[access.id] = choice;
  }
</script>

{#snippet section(name: 'made' | 'unknown', group: GivenAccess[])}
  <div role="group" aria-labelledby="{listId}-{name}" data-access-group={name}>
    <h3 id="{listId}-{name}">{t(`staff.access.${name}${isSelf ? '.me' : ''}`, { name: memberName })}</h3>
    <p class="small">{t(`staff.access.${name}.more${isSelf ? '.me' : ''}`, { name: memberName })}</p>
    {#if group.filter((access) => access.can_take_over).length > 1}
      <p class="row">
        <button class="button small" type="button" onclick={() => chooseForAll(group, 'take_over')}>
          {t('staff.access.take_over.all')}
        </button>
        <button class="button small" type="button" onclick={() => chooseForAll(group, 'end')}>
          {t('staff.access.end.all')}
        </button>
      </p>
    {/if}
    <ul>
      {#each group as access (access.id)}
        <GivenAccessRow
          {access}
          apiKey={apiKeys.value?.get(access.id)}
          {isSelf}
          choice={choiceFor(access, choices)}
          onchoose={(choice) => (choices[access.id] = choice)}
        />
      {/each}
    </ul>
  </div>
{/snippet}

<div class="stack">
  {#if madeByMember.length}{@render section('made', madeByMember)}{/if}
  {#if ofUnknownMaker.length}{@render section('unknown', ofUnknownMaker)}{/if}
  {#if withSecret.some((access) => access.ends || access.can_take_over)}
    <div class="note warn">
      <p>{t('given_access.stops_selling')}</p>
      {#if withSecret.some((access) => access.can_take_over)}<p>{t('staff.access.keeps_secret')}</p>{/if}
    </div>
  {/if}
</div>

<style>
  h3,
  p {
    margin-block: 0 var(--s2);
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
</style>
