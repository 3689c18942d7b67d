<!-- Beside a field that two people have changed: what the other wrote, and whose counts. -->
<script lang="ts">
  import type { Editing } from './editing.svelte';
  import type { Field, Fields } from './fields';
  import { type Key as EventKey, word } from 'texts:admin-event';

  let { editing, field, described }: { editing: Editing; field: Field; /** The other person's value in words. */ described?: string } = $props();
  /** A field's value in words. */
  function told(of: Partial<Fields>): string {
    if (field === 'questions') return (of.questions ?? []).map((one) => one.text).join('\n');
    if (field === 'descriptions' || field === 'summaries') return Object.values(of[field] ?? {}).join('\n\n');
    if (field === 'images') return (of.images ?? []).map((one, n) => one.alt || word('event.picture', { n: n + 1 })).join('\n');
    if (field === 'visibility') return word(`event.visibility.${of.visibility ?? 'public'}`);
    if (field === 'refunds') return of.refunds ? `${of.refunds.until_minutes_before_start} ${word('event.refunds.minutes')}${of.refunds.keep_fees ? `, ${word('event.refunds.fees')}` : ''}` : '';
    return String(of[field] ?? '').replaceAll(',', ', ');
  }
  const text = $derived(typeof editing.theirs[field] === 'string' && field !== 'visibility' ? (editing.theirs[field] as string) : (described ?? told(editing.theirs)));
</script>

{#if editing.both.includes(field)}
  <div class="note warn" role="alert" data-both={field}>
    <p class="strong">{word(`event.${field}` as EventKey)}: {word('event.both')}</p>
    <p class="small dim">{word('event.both.theirs')}</p>
    <blockquote>{text || word('event.both.nothing')}</blockquote>
    <p class="row"><button class="button small" type="button" onclick={() => editing.decide(field, true)}>{word('event.both.mine')}</button><button class="button small" type="button" onclick={() => editing.decide(field, false)}>{word('event.both.take')}</button></p>
  </div>
{/if}

<style>
  .note { margin: var(--s2) 0 0; }
  blockquote { margin: 0; max-block-size: 12rem; overflow-y: auto; white-space: pre-line; }
</style>
