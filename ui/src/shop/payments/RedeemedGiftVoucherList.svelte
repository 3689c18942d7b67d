<!-- The gift vouchers and credit that pay for a purchase, and what is still due. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { told } from '$lib/api/problem';
  import type { Quote } from '$shop/basket/quote.svelte';
  import { money } from '$lib/i18n/format';
  import { t } from 'texts:paying';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import GiftVoucherWithheldNotice from './GiftVoucherWithheldNotice.svelte';
  import './paying.css';

  type Props = {
    quote: Quote;
    options: Schemas['PaymentOptions'];
    organization: string;
    /** Has to move the focus, because the button that had it is gone. */
    onremoved: (answer: { said: string; error: string }) => void;
  };
  let { quote, options, organization, onremoved }: Props = $props();
  let isBusy = false;

  async function remove(code: string): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    const said = t(quote.creditCodes.includes(code) ? 'own_credit.removed' : 'redeem.removed');
    const refusal = await quote.use({ gifts: quote.gifts.filter((other) => other !== code) });
    isBusy = false;
    onremoved(refusal ? { said: '', error: told(refusal) } : { said, error: '' });
  }
</script>

{#if options.gifts.length}
  <div>
    <ul class="plain">
      {#each options.gifts as { code, amount, left } (code)}
        {const isCredit = $derived(quote.creditCodes.includes(code))}
        <li data-gift>
          <div class="line">
            <span>
              {isCredit ? t('heading.credit') : t('gift')}<br />
              <span class="small dim"><Exact text={code} /></span>
            </span>
            <span class="num">−<Exact text={money(amount)} /></span>
          </div>
          <div class="row small">
            <span class="dim">
              <Filled text={t(isCredit ? 'own_credit.left' : 'redeem.left')} sum={money(left)} />
            </span>
            <button
              class="button quiet small"
              type="button"
              aria-label={t(isCredit ? 'own_credit.remove' : 'redeem.remove', { code })}
              onclick={() => remove(code)}
            >
              {t('remove')}
            </button>
          </div>
          <GiftVoucherWithheldNotice {organization} {code} />
        </li>
      {/each}
    </ul>
    <table class="receipt">
      <tbody>
        <tr class="all"><th scope="row">{t('due')}</th><td data-due><Exact text={money(options.due)} /></td></tr>
      </tbody>
    </table>
  </div>
{/if}
