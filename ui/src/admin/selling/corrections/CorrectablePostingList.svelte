<!-- What staff recorded by hand, each entry with its corrections and a button to correct it. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { amountIn } from '$admin/kit/money/format';
  import { methodName } from '$admin/kit/money/words';
  import { dateTime } from '$admin/kit/time/days';
  import GiftVoucherCodeLink from '$admin/selling/gift-vouchers/GiftVoucherCodeLink.svelte';
  import { recordsOnlyTransfers } from '$admin/shared/tenders/payment.svelte';
  import PostingCorrectDialog from './PostingCorrectDialog.svelte';
  import { isLockedByClosing, mistakesOf, type Posting } from './correction-effect';
  import { may } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-corrections';

  /** `addedAt` has the times when tickets were added to the order, which is posted as an exchange. */
  type Props = { postings: readonly Posting[]; balance?: number; addedAt?: string[]; oncorrected: () => void };
  let { postings, balance, addedAt = [], oncorrected }: Props = $props();
  let correcting: Posting | undefined = $state.raw();
  const signature = (at: string, name: string | null | undefined) => (name ? `${dateTime(at)}, ${name}` : dateTime(at));
  const nameOf = ({ kind, at }: Posting) =>
    t(`correct.kind.${kind === 'exchange' && addedAt.includes(at) ? 'added' : kind}`);

  function corrected(): void {
    correcting = undefined;
    oncorrected();
  }
</script>

<ul class="plain">
  {#each postings as posting (posting.id)}
    {const format = $derived(amountIn(posting.currency))}
    <li data-posting={posting.kind}>
      {#each posting.tenders as { method, amount, reference }, n (n)}
        <div class={{ reversed: posting.reversed }}>
          <span>
            {#if posting.kind !== 'cash_movement'}{methodName(method)}{/if}
            {#if method === 'gift' && reference}
              <GiftVoucherCodeLink code={reference} />
            {:else if reference}<Exact text={reference} />{/if}
          </span>
          <span class="num"><Exact text={format(posting.amount < 0 ? -amount : amount)} /></span>
        </div>
      {/each}
      <div>
        <span class="dim small">{nameOf(posting)} · {signature(posting.at, posting.by_name)}</span>
        {#if (may('sell') || may('bank')) && mistakesOf(posting, recordsOnlyTransfers()).length}
          <button class="button quiet" type="button" onclick={() => (correcting = posting)}>{t('correct')}</button>
        {/if}
      </div>
      {#if isLockedByClosing(posting)}<p class="small dim">{t('correct.locked')}</p>{/if}
      {#each posting.corrections as { id, kind, at, by_name: name, reason } (id)}
        <p class="small">
          {t(kind === 'reversed' ? 'correct.reversed' : 'correct.method_changed', { reason })}
          <span class="dim">· {signature(at, name)}</span>
        </p>
      {/each}
    </li>
  {/each}
</ul>
{#if correcting}
  <PostingCorrectDialog
    posting={correcting}
    name={nameOf(correcting)}
    {balance}
    ondone={corrected}
    onno={() => (correcting = undefined)}
  />
{/if}

<style>
  li {
    padding-block: var(--s2);
    border-block-end: 1px solid var(--hair);
    overflow-wrap: anywhere;
  }
  li > div {
    display: flex;
    justify-content: space-between;
    align-items: center;
    gap: var(--s3);
  }
  .num,
  button {
    flex: none;
  }
  .reversed {
    color: var(--ink-2);
    text-decoration: line-through;
  }
  p {
    margin: 0;
  }
</style>
