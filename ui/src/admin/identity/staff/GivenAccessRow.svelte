<!-- One API key, webhook, app, invitation or promoter's link, with the choice to take it over or end it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import type { Choice, GivenAccess } from './member-change';
  import { t } from 'texts:admin+admin-staff+given-access';

  type Props = {
    access: GivenAccess;
    apiKey?: Schemas['ApiKey'];
    /** Whether the owner is changing their own role or leaving. The list then explains why there is no choice. */
    isSelf: boolean;
    choice: Choice | undefined;
    onchoose: (choice: Choice) => void;
  };
  let { access, apiKey, isSelf, choice, onchoose }: Props = $props();
  const rowId = $props.id();
  const CHOICES: Choice[] = ['take_over', 'end'];
</script>

<li data-access={access.name}>
  <div id={rowId}>
    <strong><Exact text={access.name} /></strong>
    <div class="small dim">
      {t(`given_access.kind.${access.kind}`)}
      {#if access.last_used_at}
        · {t('staff.access.last_used', { when: dateTime(access.last_used_at) })}
      {:else if access.kind === 'api_key'}
        · {t('staff.access.never_used')}
      {/if}
    </div>
    {#if apiKey}
      <div class="small dim">
        <code>{apiKey.prefix}…</code> · {apiKey.scopes.map((scope) => t(`keys.scope.${scope}`)).join(', ')}
      </div>
    {/if}
  </div>
  {#if access.can_take_over}
    <div class="choices" role="radiogroup" aria-labelledby={rowId}>
      {#each CHOICES as option (option)}
        <label class="check">
          <input type="radio" name={rowId} checked={choice === option} onchange={() => onchoose(option)} />
          {t(`staff.access.${option}`)}
        </label>
      {/each}
    </div>
  {:else if !isSelf}
    <div class="small">{t(access.ends ? 'staff.access.operator.ends' : 'staff.access.operator.stays')}</div>
  {/if}
</li>

<style>
  li {
    padding-block: var(--s2);
    border-block-start: 1px solid var(--hair);
    overflow-wrap: anywhere;
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--s4);
  }
</style>
