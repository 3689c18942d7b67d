<!-- Says why no e-mails or text messages are going out, if that is so. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { dateTime } from '$admin/kit/time/days';
  import { repeat } from '$admin/kit/repeat.svelte';
  import NoMailServerNotice from './NoMailServerNotice.svelte';
  import { loadSending } from './sending-status';
  import { type Key as OutboxKey, t } from 'texts:admin-outbox';

  const EVERY_MS = 10_000;
  let pauses: Schemas['SendingPause'][] = $state.raw([]);

  repeat(EVERY_MS, async () => {
    // The list below reports a node that does not answer.
    ({ pauses } = await loadSending().catch(() => ({ pauses })));
  });
</script>

<NoMailServerNotice />
{#each pauses as { way, cause, reply, since } (way)}
  <section class="note bad" aria-labelledby="paused-{way}" data-paused={way}>
    <h2 id="paused-{way}">{t(`outbox.paused.${way}` as OutboxKey)}</h2>
    <p>
      {t(`outbox.paused.${cause}` as OutboxKey)}
      {t('outbox.paused.kept', { when: dateTime(since) })}
    </p>
    <p class="small">{t('outbox.paused.reply')} <code translate="no">{reply}</code></p>
  </section>
{/each}

<style>
  section {
    margin-block-end: var(--s4);
    overflow-wrap: anywhere;
  }
</style>
