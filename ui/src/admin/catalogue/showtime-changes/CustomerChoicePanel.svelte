<!-- Offers a choice for a performance that is already cancelled or postponed, or changes the open one. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { cluster } from '$lib/api/clock';
  import Filled from '$lib/components/Filled.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { may } from '$admin/shared/session/session.svelte';
  import { type ChoiceDraft, choiceOf, newChoice } from './choice';
  import CustomerChoiceFields from './CustomerChoiceFields.svelte';
  import { t } from 'texts:admin-changes';

  let { showtime, ondone }: { showtime: Schemas['Showtime']; ondone: () => unknown } = $props();
  let draft: ChoiceDraft | undefined = $state();
  const isPostponed = $derived(showtime.state !== 'cancelled');
  const body = $derived(draft && choiceOf(draft, cluster.now()));
  const title = $derived(t(showtime.choice ? 'change.choice.edit' : 'change.choice.offer'));

  async function save(headers: Record<string, string>): Promise<void> {
    if (!body) return;
    const params = { path: { showtime: showtime.id } };
    await given(client.PUT('/api/v1/showtimes/{showtime}/choice', { params, headers, body }));
    await ondone();
    draft = undefined;
  }
</script>

{#if showtime.choice}
  {const { until, default: outcome } = $derived(showtime.choice)}
  <p data-choice={outcome}>
    <Filled text={t(`change.choice.open.${outcome}`)} when={dateTime(until, showtime.zone ?? 'UTC')} />
  </p>
{/if}
{#if may('manage')}
  <p>
    <button class="button" type="button" onclick={() => (draft = newChoice(showtime, isPostponed, cluster.now()))}>
      {title}…
    </button>
  </p>
{/if}
{#if draft}
  <ActionDialog
    {title}
    does={t('change.choice.send')}
    ready={!!body}
    request={body}
    run={save}
    onno={() => (draft = undefined)}
  >
    <CustomerChoiceFields bind:draft {isPostponed} />
  </ActionDialog>
{/if}
