<!-- Adds a part to a template that is only shown in some cases. -->
<script lang="ts">
  import type { Fields } from './template-fields';
  import { t } from 'texts:admin-messages';

  type Props = { fields: Fields; variables: string[]; onadd: (test: string, hasElse: boolean) => void };
  let { fields, variables, onadd }: Props = $props();
  let test: string | undefined = $state();
  let hasElse = $state(false);
  const tests = $derived(variables.flatMap((name) => (name === 'tickets' ? ['tickets == 1', 'tickets > 1'] : [name])));
</script>

<details>
  <summary>{t('sometimes')}</summary>
  <div class="stack">
    <p class="small">{t('sometimes.hint')}</p>
    <label class="field">
      <span>{t('sometimes.if')}</span>
      <select bind:value={test}>
        {#each tests as one (one)}<option value={one}>{fields.condition(one)}</option>{/each}
      </select>
    </label>
    <label class="check"><input type="checkbox" bind:checked={hasElse} />{t('sometimes.else')}</label>
    <button class="button" type="button" onclick={() => test && onadd(test, hasElse)}>{t('sometimes.add')}</button>
  </div>
</details>
