<!-- Confirms a consent from the link in an e-mail. Opening it changes nothing, because mail scanners follow links. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { t } from 'texts:marketing';

  let { id: _ }: { id: string } = $props();
  const token = $derived(here.hash.slice(1));
  /** Another link that is opened in this tab starts afresh. */
  const work = $derived(token ? new Work() : undefined);
  const answers: Record<string, 'granted' | 'refused'> = $state({});
  const isInvalid = $derived(
    !work || work.problem?.status === 404 || work.problem?.reason === 'consent-request-outdated',
  );
  const step = $derived(isInvalid ? 'invalid' : (answers[token] ?? 'ask'));

  const answer = (granted: boolean) =>
    work?.do(async () => {
      const body = { token, granted };
      await given(client.POST('/api/v1/marketing-consent', { body }));
      answers[body.token] = granted ? 'granted' : 'refused';
    });
</script>

<Title text={t(`consent.${step}`)} />
<h1 aria-live="polite">{t(`consent.${step}`)}</h1>
<p class="lead">{t(`consent.${step}.more`)}</p>
{#if step === 'ask' && work}
  {#if work.problem}<ProblemBox problem={work.problem} />{/if}
  <p class="row">
    <button class="button main" type="button" disabled={work.busy} onclick={() => answer(true)}>
      {t('consent.yes')}
    </button>
    <button class="button" type="button" disabled={work.busy} onclick={() => answer(false)}>
      {t('consent.no')}
    </button>
  </p>
{/if}
