<!-- What the server says about the tickets before they are imported. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import ImportLineNotes from '$admin/imports/lists/ImportLineNotes.svelte';
  import { isDoubt } from './doubts';
  import EarlierTicketQuestions from './EarlierTicketQuestions.svelte';
  import type { Moving, ImportResult } from './ticket-import.svelte';
  import UnpricedTicketQuestion from './UnpricedTicketQuestion.svelte';
  import { type MovingKey } from './words';
  import { t } from 'texts:admin-moving';

  let { it, shown }: { it: Moving; shown: ImportResult } = $props();
  /** The server names no more lines than this. */
  const FINDINGS_MAX = 1_000;
  const result = $derived(it.trial.answer);
  const wrong = $derived(shown.wrong - shown.unclear);
  const hasPlace = $derived(it.meanings.some((one) => ['place', 'seat', 'section'].includes(one)));
  const verdict = $derived.by(() => {
    if (it.questions || shown.unclear || (shown.list_priced && !it.unpriced)) return t('moving.fits.open');
    if (!shown.tickets && !shown.completed) return t('moving.nothing');
    const hasOmissions = !it.review.isWhole || it.otherSheets.length || it.ticketsLeftOut || shown.findings.length;
    return t(hasOmissions || shown.list_priced || it.unpriced === 'free' ? 'moving.fits.partly' : 'moving.fits');
  });
  const notes = $derived(
    shown.findings
      .filter((finding) => !isDoubt(finding))
      .toSorted((a, b) => Number(a.fits) - Number(b.fits))
      .map(({ line, why, says }) => ({
        line,
        text: t(`moving.why.${why}` as MovingKey),
        about: [why === 'quantity' ? (it.review.sold.find((one) => one.line === line)?.quantity ?? '') : says],
      })),
  );
  const total = (amounts: ImportResult['paid']) => amounts.map((amount) => money(amount)).join(' + ');
  const sum = $derived({
    tickets: t('moving.sum.tickets', { n: shown.tickets }),
    orders: t('moving.sum.orders', { n: shown.orders }),
  });
</script>

{#snippet figure(name: string, n: number)}
  {#if n}<dt>{name}</dt>
    <dd>{n.toLocaleString(language())}</dd>{/if}
{/snippet}

<section
  class="card"
  aria-labelledby="check"
  aria-busy={!result}
  data-told={result?.tickets}
  data-wrong={result?.wrong}
>
  <header><h2 id="check">{t('moving.check')}</h2></header>
  <div class="in stack" aria-live="polite">
    <p><strong>{t('moving.sum', sum)}</strong></p>
    <dl class="pairs">
      {#if shown.paid.length}
        <dt>{t(shown.list_priced ? 'moving.paid.list' : 'moving.paid')}</dt>
        <dd><Exact text={total(shown.paid)} /></dd>
      {/if}
      {#if shown.owed.length}
        <dt>{t('moving.owed')}</dt>
        <dd data-owed><Exact text={t('moving.owed.sum', { amount: total(shown.owed), n: shown.owing_orders })} /></dd>
      {/if}
      {@render figure(t('moving.known'), shown.known)}
      {@render figure(t('moving.completed'), shown.completed)}
      {@render figure(t('moving.dates.left'), it.ticketsLeftOut)}
    </dl>
    <UnpricedTicketQuestion {it} result={shown} />
    <EarlierTicketQuestions {it} result={shown} />
    {#if wrong}
      <p class="bad"><strong>{t('moving.wrong', { n: wrong })}</strong></p>
      {#if !hasPlace && shown.findings.some(({ why }) => why === 'place')}<p>{t('moving.no.place')}</p>{/if}
      <label class="check">
        <input type="checkbox" bind:checked={it.leaveOut} /><span>{t('moving.leave')}</span>
      </label>
    {:else}<p>{verdict}</p>{/if}
    <p class="dim">{t('moving.quiet')}</p>
    <ImportLineNotes {notes} />
    {#if shown.findings.length >= FINDINGS_MAX}<p class="dim">{t('moving.more', { n: FINDINGS_MAX })}</p>{/if}
  </div>
</section>
