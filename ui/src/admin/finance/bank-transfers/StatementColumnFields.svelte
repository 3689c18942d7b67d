<!-- Lets staff say what each column of a bank's CSV files means. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { isComplete, type Role, ROLES, withRole } from './columns';
  import { t } from 'texts:admin-bank';

  type Props = {
    columns: Schemas['BankColumns'];
    roles: Role[];
    canSave: boolean;
    onchange: (roles: Role[]) => void;
    /** An empty list removes the saved mapping. */
    onsave: (roles: Role[]) => void;
    ondiscard: () => void;
  };
  let { columns, roles, canSave, onchange, onsave, ondiscard }: Props = $props();
</script>

<div class="stack" role="group" aria-labelledby="bank-columns">
  <p><strong id="bank-columns">{t('bank.columns')}</strong><br />{t('bank.columns.more')}</p>
  <div class="fields">
    {#each columns.columns as { name, samples }, index (index)}
      <div class="field">
        <label for="bank-column-{index}"><Exact text={name || t('bank.column', { number: index + 1 })} /></label>
        <select
          id="bank-column-{index}"
          aria-describedby="bank-samples-{index}"
          value={roles[index] ?? 'unused'}
          onchange={({ currentTarget }) => {
            onchange(withRole(roles, index, currentTarget.value as Role));
          }}
        >
          {#each ROLES as role (role)}<option value={role}>{t(`bank.role.${role}`)}</option>{/each}
        </select>
        <span id="bank-samples-{index}" class="hint"><Exact text={samples.join(' · ')} /></span>
      </div>
    {/each}
  </div>
  {#if !isComplete(roles)}<div class="note warn" role="status"><p>{t('bank.columns.incomplete')}</p></div>{/if}
  <p class="row">
    <button
      class="button main"
      type="button"
      disabled={!canSave}
      onclick={() => {
        onsave(roles);
      }}
    >
      {t('bank.columns.save')}
    </button>
    <button class="button" type="button" onclick={ondiscard}>{t('bank.columns.discard')}</button>
    {#if columns.saved}
      <button
        class="button stop"
        type="button"
        onclick={() => {
          onsave([]);
        }}
      >
        {t('bank.columns.remove')}
      </button>
    {/if}
  </p>
</div>

<style>
  .fields {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 13rem), 1fr));
  }
</style>
