<!-- Which statuses in the file are paid or unpaid tickets. The lines of all others are named. -->
<script lang="ts">
  import { nameOf } from '$admin/imports/lists/ImportColumnFields.svelte';
  import ImportValueFields from '$admin/imports/lists/ImportValueFields.svelte';
  import { LEAVE_OUT, type Value } from '$admin/imports/lists/values';
  import LineNumberList from './LineNumberList.svelte';
  import type { Decided } from './review';
  import type { Moving } from './ticket-import.svelte';
  import { t } from 'texts:admin-moving';

  let { it }: { it: Moving } = $props();
  /** With more unknown statuses than this, the column is probably no status, so the rest share one menu. */
  const UNKNOWN_MAX = 30;
  const LABEL_CHARS = 60;
  const KEPT = ['sold', 'unpaid'] as const satisfies Decided[];

  const columns = $derived(it.columns.filter(({ meaning }) => ['status', 'cancelled', 'blocked'].includes(meaning)));
  const groups = $derived.by(() => {
    const { statuses } = it.review;
    const rest = new Set(statuses.filter(({ meaning }) => meaning === 'unknown').slice(UNKNOWN_MAX));
    const single = statuses.filter((one) => !rest.has(one)).map((one) => [one]);
    return rest.size ? [...single, [...rest]] : single;
  });
  const linesOf = (key: string) => groups[Number(key)]?.flatMap(({ lines }) => lines) ?? [];
  const values = $derived(
    groups.map(([first, ...others], at): Value => {
      const isOpen = !first || [first, ...others].some(({ answer }) => !answer);
      const status = first?.status.slice(0, LABEL_CHARS) ?? '';
      return {
        key: String(at),
        text: others.length ? t('moving.status.more', { n: others.length + 1 }) : status,
        lines: linesOf(String(at)).length,
        answer: isOpen ? undefined : first.answer === 'unsold' ? LEAVE_OUT : first.answer,
      };
    }),
  );

  function answer(answered: Value[], answer: string): void {
    const statuses = answered.flatMap(({ key }) => groups[Number(key)] ?? []).map(({ status }) => status);
    it.decide(statuses, KEPT.find((one) => one === answer) ?? 'unsold');
  }
</script>

{#if values.length}
  <ImportValueFields
    name={columns.map(nameOf).join(' · ')}
    choices={KEPT.map((id) => ({ id, name: t(`moving.status.${id}`) }))}
    {values}
    onanswer={answer}
  >
    {#snippet hint({ key, answer })}
      {#if answer !== 'sold'}<span class="hint"><LineNumberList lines={linesOf(key)} /></span>{/if}
    {/snippet}
  </ImportValueFields>
{/if}
