<!-- Which statuses in the file are sold tickets. The lines of all others are named. -->
<script lang="ts">
  import { nameOf } from '$admin/imports/lists/ImportColumnFields.svelte';
  import ImportValueFields from '$admin/imports/lists/ImportValueFields.svelte';
  import { KEEP, LEAVE_OUT, type Value } from '$admin/imports/lists/values';
  import LineNumberList from './LineNumberList.svelte';
  import type { Moving } from './ticket-import.svelte';
  import { t } from 'texts:admin-moving';

  let { it }: { it: Moving } = $props();
  /** With more unknown statuses than this, the column is probably no status, so the rest share one menu. */
  const UNKNOWN_MAX = 30;
  const LABEL_CHARS = 60;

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
      const isOpen = !first || [first, ...others].some(({ counts }) => counts === undefined);
      const status = first?.status.slice(0, LABEL_CHARS) ?? '';
      return {
        key: String(at),
        text: others.length ? t('moving.status.more', { n: others.length + 1 }) : status,
        lines: linesOf(String(at)).length,
        answer: isOpen ? undefined : first.counts ? KEEP : LEAVE_OUT,
      };
    }),
  );

  function answer(answered: Value[], answer: string): void {
    const statuses = answered.flatMap(({ key }) => groups[Number(key)] ?? []).map(({ status }) => status);
    it.count(statuses, answer === KEEP);
  }
</script>

{#if values.length}
  <ImportValueFields
    name={columns.map(nameOf).join(' · ')}
    choices={[{ id: KEEP, name: t('moving.status.sold') }]}
    {values}
    onanswer={answer}
  >
    {#snippet hint({ key, answer })}
      {#if answer !== KEEP}<span class="hint"><LineNumberList lines={linesOf(key)} /></span>{/if}
    {/snippet}
  </ImportValueFields>
{/if}
