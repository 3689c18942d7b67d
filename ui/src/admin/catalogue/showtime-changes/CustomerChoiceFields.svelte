<!-- The deadline of the customers' choice, and what happens to those who do not answer. -->
<script lang="ts">
  import { cluster } from '$lib/api/clock';
  import { type ChoiceDraft, choiceOf } from './choice';
  import { t } from 'texts:admin-changes';

  let { draft = $bindable(), isPostponed }: { draft: ChoiceDraft; isPostponed: boolean } = $props();
  const isValid = $derived(!!choiceOf(draft, cluster.now()));
</script>

<p>{t('change.choice.more')}</p>
<div class="fields">
  <label class="field">
    <span>{t('change.choice.until')}</span>
    <input type="datetime-local" required aria-invalid={!isValid} bind:value={draft.until} />
    {#if !isValid}<span class="wrong">{t('change.choice.until.wrong')}</span>{/if}
  </label>
  <label class="field">
    <span>{t('change.choice.default')}</span>
    <select bind:value={draft.default}>
      {#if isPostponed}<option value="keep">{t('change.choice.keep')}</option>{/if}
      <option value="refund">{t('change.choice.refund')}</option>
      <option value="credit">{t('change.choice.credit')}</option>
    </select>
  </label>
</div>
{#if draft.default === 'credit'}<p class="note warn">{t('change.choice.law')}</p>{/if}
