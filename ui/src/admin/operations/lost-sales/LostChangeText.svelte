<!-- A lost change in words: who did what, for whom, and when. -->
<script lang="ts">
  import { sayIf } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import AuditChangeList from '$admin/identity/audit/AuditChangeList.svelte';
  import { dateTime, houseZone } from '$admin/kit/time/days';
  import { actorOf, sentence } from '$admin/identity/audit/entry-text';
  import type { Change } from './changes';
  import { t } from 'texts:admin-lost-sales';

  let { change, id }: { change: Change; id?: string } = $props();
  const { action, name, performance, people } = $derived(change);
  const isOwn = $derived(change.actor === 'buyer');
  const text = $derived.by(() => {
    const who = people[0]?.name || t('lost.changes.customer');
    // Somebody who made their own account may have been lost with it.
    const actorName = isOwn ? who : (change.actor_name ?? (change.actor === change.object ? change.object_name : null));
    const named = { ...change, actor_name: actorName ?? null };
    // Some of the audit log's sentences say that staff acted for a customer, or need a count that is missing here.
    const deed =
      (isOwn && sayIf(`lost.own.${action}`, { who })) ||
      sayIf(`lost.did.${action}`, { who: actorOf(named), name }) ||
      sentence(named);
    const answer = action === 'right_answered' && sayIf(`lost.answer.${name}`);
    return answer ? `${deed}: ${answer}` : deed;
  });
</script>

<div class="deed">
  <p {id}>
    <strong>{text}</strong>
    {#if performance}<Exact text="({dateTime(performance.starts_at, performance.zone)})" />
    {:else if change.object_name && /^(ord|tkt)_/.test(change.object)}<Exact text="({change.object_name})" />{/if}
    {#if isOwn}<span class="tag">{t('lost.changes.own')}</span>{/if}
  </p>
  {#each people as person, index (index)}
    {const erased = $derived(t(person.customer ? 'lost.changes.whose' : 'lost.changes.erased'))}
    {const label = $derived(person.name === null ? erased : person.name || t('lost.nameless'))}
    <p>
      {#if person.customer}<a href="/admin/customer/{person.customer}">{label}</a>{:else}{label}{/if}
      {#if person.email && person.email !== label}<span class="dim"><Exact text={person.email} /></span>{/if}
    </p>
  {/each}
  <AuditChangeList changes={change.changes} zone={performance?.zone ?? houseZone} />
  <p class="small dim"><Exact text={dateTime(change.at)} /></p>
</div>

<style>
  .deed {
    overflow-wrap: anywhere;
  }
  p {
    max-inline-size: none;
    margin: 0;
  }
</style>
