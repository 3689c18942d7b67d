<!-- Takes a transferred ticket back from its holder, after asking. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Ask from '$shop/waitlist/Ask.svelte';
  import { t } from 'texts:pass';

  type Props = {
    ticket: Schemas['Ticket'];
    /** Tells the button from others beside it. */
    place?: string;
    /** What screen readers are told as well. */
    about: string;
    headers: Record<string, string>;
    onchanged: () => Promise<void>;
  };
  let { ticket, place = '', about, headers, onchanged }: Props = $props();
  const work = new Work();
  let isAsking = $state(false);
  const label = $derived(place ? t('pass.back.place', { place }) : t('pass.back'));

  async function takeBack(): Promise<void> {
    const [request, changed] = [{ params: { path: { ticket: ticket.id } }, headers }, onchanged];
    isAsking = false;
    await work.do(async () => {
      await given(client.DELETE('/api/v1/tickets/{ticket}/transfer', request));
      await changed();
    });
  }
</script>

<button class="button small" type="button" aria-label="{label}: {about}" onclick={() => (isAsking = !work.busy)}>
  {label}
</button>
{#if work.problem}
  <ProblemBox problem={work.problem.reason === 'ticket-used' ? { ...work.problem, code: 'pass.used' } : work.problem} />
{/if}
{#if isAsking}
  <Ask
    title={t('pass.back.ask')}
    more={t('pass.back.more', { name: ticket.holder?.name ?? '' })}
    does={t('pass.back.do')}
    not={t('return.not')}
    onyes={takeBack}
    onno={() => (isAsking = false)}
  />
{/if}
