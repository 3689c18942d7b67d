<!-- The days that a statement covers. A file often shows only its first and last entry, so staff can widen them. -->
<script lang="ts">
  import Filled from '$lib/components/Filled.svelte';
  import Field from '$admin/kit/Field.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import type { Answers } from './statements';
  import { t } from 'texts:admin-bank';

  type Props = { from: string; until: string; answers: Answers; onanswer: (answers: Answers) => void };
  let { from, until, answers, onanswer }: Props = $props();
  /** A year that is only half typed is before this. */
  const EARLIEST = '2000-01-01';
</script>

<details data-period>
  <summary><span><Filled text={t('bank.period')} from={calendarDay(from)} until={calendarDay(until)} /></span></summary>
  <p class="dim">{t('bank.period.more')}</p>
  <div class="fields">
    {#each ['from', 'until'] as const as end (end)}
      <Field
        label={t(`bank.period.${end}`)}
        type="date"
        min={EARLIEST}
        value={answers[end] ?? ''}
        onchange={({ currentTarget }) => {
          if (currentTarget.validity.valid) onanswer({ [end]: currentTarget.value });
        }}
      />
    {/each}
  </div>
</details>

<style>
  summary {
    padding-block: var(--s1);
    cursor: pointer;
  }
  .fields {
    max-inline-size: 30rem;
  }
</style>
