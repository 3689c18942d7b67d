<!-- What a buyer must know before ordering: the refund rule, the right of withdrawal, the terms and the seller. The order
     button goes between them, as the child. Without showtimes, the order is for a gift voucher unless `hasGift` denies it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { list } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import { exchangeTerms } from './exchange-terms';
  import { groupByRefundRule, noticePeriod, pastDeadline, type SoldShowtime } from './refund-rules';
  import { t } from 'texts:legal';
  import { brand } from '$lib/components/brand.svelte';

  type Props = {
    organization: string;
    sold?: SoldShowtime[];
    currency?: string;
    hasGift?: boolean;
    /** A subscription's own rules stand above, so these must say what they cover. */
    hasSubscription?: boolean;
    /** The organization's profile, where the page may not wear it. */
    house?: Schemas['Brand'] | undefined;

    children?: Snippet;
  };
  let { organization, sold, currency, hasGift = !sold, hasSubscription, house, children }: Props = $props();

  const lateForRefunds = $derived(pastDeadline(sold ?? [], 'refunds', now()));
  const lateForExchanges = $derived(pastDeadline(sold ?? [], 'exchanges', now()));
  // A rule whose deadline has passed is not promised.
  const events = $derived(
    sold?.map((one) => (lateForExchanges.includes(one) ? { ...one.event, exchanges: null } : one.event)),
  );
  const groups = $derived(
    groupByRefundRule((sold ?? []).filter((one) => !lateForRefunds.includes(one)).map(({ event }) => event)),
  );
  const lateTexts = $derived.by(() => {
    const text = (rule: 'refunds' | 'exchanges' | 'both', late: SoldShowtime[]) =>
      late.length ? [t(`sale.late.${rule}.${late.length === sold?.length ? 'all' : 'some'}`)] : [];
    const isSame =
      lateForRefunds.length === lateForExchanges.length &&
      lateForRefunds.every((one) => lateForExchanges.includes(one));
    return isSame
      ? text('both', lateForRefunds)
      : [...text('refunds', lateForRefunds), ...text('exchanges', lateForExchanges)];
  });
  const exchanges = $derived.by(() => {
    if (!events || !currency) return [];
    const texts = events.map((event) => exchangeTerms(event, currency));
    const distinct = [...new Set(texts)];
    const titles = (text: string) => new Set(events.filter((_, n) => texts[n] === text).map(({ title }) => title));
    return distinct.filter(Boolean).map((text) => (distinct.length > 1 ? `${list([...titles(text)])}: ${text}` : text));
  });
  const profile = $derived(house ?? (brand()?.id === organization ? brand() : undefined));
  const seller = $derived(profile?.seller?.name ?? profile?.name);

  function refundText(rule: Schemas['RefundRule'] | undefined): string {
    if (!rule) return t('sale.refund.none');
    const minutes = rule.until_minutes_before_start;
    const until = minutes
      ? t('sale.refund.before', { period: noticePeriod(minutes, language()) })
      : t('sale.refund.start');
    return rule.keep_fees ? `${until} ${t('sale.refund.fees')}` : until;
  }
</script>

<!-- A sentence whose part in square brackets is a link. It opens in a new tab, so the form stays as it is. -->
{#snippet linked(text: string, path: string, label?: string)}
  {const [before, inside, after] = $derived(text.split(/[[\]]/))}
  {before}<a href="{path}?of={organization}" target="_blank">{label ?? inside}</a>{after}
{/snippet}

{#if events || hasGift}<p class="small" data-refund-rule>
    {#if events}
      {#if events.length}<strong>{t(hasSubscription ? 'sale.singles' : 'sale.refund')}</strong>{/if}
      {#each groups as { rule, titles }, n (n)}
        {groups.length > 1 || lateForRefunds.length ? `${list(titles)}: ` : ''}{`${refundText(rule)} `}
      {/each}
      {#if lateTexts.length}<strong>{lateTexts.join(' ')}</strong>{/if}
      {t('sale.no_withdrawal')}
    {/if}
    {#if hasGift}{@render linked(t('sale.withdrawal'), '/withdraw')}{/if}
  </p>{/if}
{#each exchanges as text (text)}<p class="small" data-exchange-rule>{text}</p>{/each}
{@render children?.()}
<p class="small dim" data-sale-terms>
  {@render linked(t('sale.terms'), '/terms')}
  {#if seller}{@render linked(t('sale.seller'), '/legal', seller)}{/if}
  {@render linked(t('sale.privacy'), '/privacy')}
</p>
