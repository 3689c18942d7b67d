<!-- The buttons that the programme and an event's list offer for selected performances. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { appliesTo, type Form, KINDS, newForm } from './change-form';
  import { t } from 'texts:admin-changes';

  let { selected, onask }: { selected: Schemas['Showtime'][]; onask: (form: Form) => void } = $props();
  const events = $derived([...new Set(selected.map((one) => one.event))]);

  /** By plan, whether it has places without seats. Only their number can be changed here. */
  const hasAreas: Record<string, boolean> = $state({});
  $effect(() => {
    for (const { plan } of selected) {
      if (!plan || plan in hasAreas) continue;
      hasAreas[plan] = false;
      given(client.GET('/api/v1/plans/{plan}', { params: { path: { plan } } })).then(
        ({ places, seats }) => (hasAreas[plan] = places > seats),
        () => (hasAreas[plan] = true),
      );
    }
  });
  const kinds = $derived(
    KINDS.filter((kind) =>
      selected.some((one) => appliesTo(kind, one) && (kind !== 'capacity' || hasAreas[one.plan ?? ''])),
    ),
  );
</script>

{#each kinds as kind (kind)}
  <button
    class={['button', { stop: kind === 'cancelled' }]}
    type="button"
    onclick={() => onask(newForm(kind, selected))}
  >
    {t(`change.do.${kind}`)}
  </button>
  {#if kind === 'time'}
    <a
      class="button"
      href="/admin/prices{events.length === 1 ? `/${events[0]}` : ''}?dates={selected.map((one) => one.id).join()}"
    >
      {t('change.do.prices')}
    </a>
  {/if}
{/each}
