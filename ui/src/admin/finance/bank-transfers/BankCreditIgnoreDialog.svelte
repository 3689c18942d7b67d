<!-- Ignores several credits, such as a month's donations, after listing them. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { signedAmount, totals } from './credit-lists';
  import ReversalIgnoreWarning from './ReversalIgnoreWarning.svelte';
  import { t } from 'texts:admin-bank';

  /** `onclose` is told how many credits were ignored, which is fewer than all after a refusal or "Go back". */
  let { credits, onclose }: { credits: Schemas['BankCredit'][]; onclose: (ignored: number) => void } = $props();
  const [work, once] = [new Work(), new Once()];
  let ignored = $state(0);
  let isStopped = false;

  async function submit(): Promise<void> {
    await work.do(async () => {
      for (const { id } of credits.slice(ignored)) {
        if (isStopped) return;
        const [params, body] = [{ path: { credit: id } }, { ignore: true }];
        await once.send((headers) =>
          given(client.POST('/api/v1/bank-credits/{credit}/decision', { params, headers, body })),
        );
        ignored++;
      }
    });
    if (isStopped || !work.problem) onclose(ignored);
  }

  /** A request that is under way is waited for, so that the count is right. */
  function stop(): void {
    isStopped = true;
    if (!work.busy) onclose(ignored);
  }
  onDestroy(() => (isStopped = true));
</script>

<Confirm
  title={t('bank.ignore.several.title', { n: credits.length })}
  does={t('bank.ignore.do')}
  amount={totals(credits.slice(ignored))}
  busy={work.busy}
  onyes={submit}
  onno={stop}
>
  <p>{t('bank.ignore.more')}</p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls, also by keyboard) -->
  <ul class="plain" tabindex="0" aria-labelledby="confirm-title">
    {#each credits as credit (credit.id)}
      {const { payer, text } = $derived(credit)}
      <li>
        <span><Exact text={payer} /> <span class="small dim"><Exact {text} /></span></span>
        <strong class="num"><Exact text={money(signedAmount(credit))} /></strong>
      </li>
    {/each}
  </ul>
  {#each credits as { id, reverses } (id)}
    {#if reverses}<ReversalIgnoreWarning {reverses} />{/if}
  {/each}
  {#if work.busy || ignored}
    <p class="row">
      <progress aria-labelledby="bank-ignored" max={credits.length} value={ignored}></progress>
      <span id="bank-ignored">{t('bank.ignore.several.done', { n: ignored })}</span>
    </p>
  {/if}
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>

<style>
  ul {
    max-block-size: 14rem;
    overflow-y: auto;
    border: 1px solid var(--hair);
    border-radius: var(--r-control);
  }
  li {
    display: flex;
    justify-content: space-between;
    gap: var(--s3);
    padding: var(--s1) var(--s3);
  }
  li > span {
    overflow-wrap: anywhere;
  }
  progress {
    accent-color: var(--accent);
  }
</style>
