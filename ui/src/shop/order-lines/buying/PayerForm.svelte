<!-- An order without tickets, such as a donation, a membership or a gift voucher: who pays, and how. What is ordered is the child. -->
<script lang="ts" module>
  export type Placing = { headers: Record<string, string>; buyer: Schemas['Buyer']; payment: Schemas['PaymentBody'] };
  /** Where the payment page leads back to. */
  const PAGES = { donation: '/donate?of=', membership: '/join?of=', gift: '/gift/' };
</script>

<script lang="ts">
  import { onMount, type Snippet, tick, untrack } from 'svelte';
  import { withCampaign } from '$lib/api/campaign';
  import type { Schemas } from '$lib/api/client';
  import { knownAs, rememberedBuyer } from '$lib/api/kept';
  import { Once } from '$lib/api/idempotency';
  import { type Problem, problemOf, told } from '$lib/api/problem';
  import { leaveFor } from '$shop/basket/after-order';
  import { localZone as zone, money } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import { t } from 'texts:base';
  import { WhoIsMeant } from '$shop/memberships/person-choice.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Method from '$shop/payments/Method.svelte';
  import '$shop/payments/words';
  import { PaymentMethod } from '$domain/showtimes/payment-method.svelte';
  import { keepPlaced } from './placed-order';

  type Props = {
    organization: string;
    buying: keyof typeof PAGES;
    /** What is ordered. A change makes it another order. */
    wanted: unknown;
    total: Schemas['Money'];
    isFree?: boolean;
    transfer: Schemas['PaymentOptions']['transfer'];
    known?: { name: string; email: string } | undefined;
    texts: { emailHint: string; name: string; none: string };
    /** Says whether the child has shown a mistake, and has the focus. */
    needsCorrection?: () => boolean;
    /** The selector of a choice in the child that has yet to be made. */
    findMissing?: () => string | undefined;
    labelFor: (method: string) => string;
    place: (placing: Placing) => Promise<Schemas['Order']>;
    children: Snippet;
    /** Is given the button, to place among the terms. */
    terms: Snippet<[button: Snippet, method: string]>;
  };
  let {
    organization,
    buying,
    wanted,
    total,
    isFree,
    transfer,
    known,
    texts,
    needsCorrection,
    findMissing,
    labelFor,
    place,
    children,
    terms,
  }: Props = $props();
  type Field = 'email' | 'name';
  const provider = new PaymentMethod();
  onMount(() => void provider.load(organization));

  let form: HTMLFormElement | undefined = $state();
  const { email = knownAs() ?? '', name = '' } = untrack(() => known) ?? rememberedBuyer() ?? {};
  const payer = $state({ email, name });
  const who = new WhoIsMeant(() => payer);
  let wantsTransfer = $state(false);
  let wrong: Partial<Record<Field, string>> = $state({});
  let refusal: Problem | undefined = $state.raw();
  let isOrdering = $state(false);
  const once = new Once();

  const paidBy = $derived(transfer && (wantsTransfer || !provider.name) ? 'transfer' : provider.name);
  const method = $derived(isFree ? 'free' : paidBy);

  const mistakes = (): typeof wrong => ({
    ...(/^[^@\s]+@[^@\s]+\.[^@\s]+$/.test(payer.email.trim()) ? {} : { email: t('form.email.wrong') }),
    ...(payer.name.trim() ? {} : { name: t('form.name.missing') }),
  });

  async function correct(found: typeof wrong, first = '[aria-invalid=true]'): Promise<void> {
    wrong = found;
    await tick();
    form?.querySelector<HTMLElement>(first)?.focus();
  }

  async function order(submitted: SubmitEvent): Promise<void> {
    submitted.preventDefault();
    if (isOrdering || !method || needsCorrection?.()) return;
    const missing = findMissing?.();
    const buyer = { name: payer.name.trim(), email: payer.email.trim(), language: language(), ...who.fields };
    await correct(mistakes(), missing);
    if (isOrdering || missing || Object.keys(wrong).length) return;
    [isOrdering, refusal] = [true, undefined];
    const shown = total;
    const request = async (headers: Record<string, string>) => {
      // The whole key would let whoever sees the URL repeat the request, and get the order's token.
      const key = headers['Idempotency-Key']?.slice(0, 8) ?? '';
      const back = new URL(PAGES[buying] + organization, location.origin);
      back.searchParams.set('placed', key);
      const return_url = withCampaign(`${back}&payment={PAYMENT_STATUS_TOKEN}`);
      const placed = await place({ headers, buyer, payment: { method, return_url } });
      keepPlaced({ key, link: `/o/${placed.id}#${placed.token}` });
      return placed;
    };
    try {
      const placed = await once.send(request, [wanted, buyer, method]);
      leaveFor(placed, placed.token ?? '', shown, false);
    } catch (error) {
      await explain(problemOf(error));
      isOrdering = false;
    }
  }

  async function explain(problem: Problem): Promise<void> {
    if (who.takes(problem)) return;
    const field = /^\/buyer\/(name|email)$/.exec(problem.pointer ?? '')?.[1];
    if (field) await correct({ [field]: told(problem) });
    else refusal = problem.code === 'amount-too-small' ? { ...problem, code: 'gift-too-small' } : problem;
  }
</script>

{#snippet input(field: Field, text: string, hint = '')}
  <div class="field">
    <label for={field}>{text}</label>
    <input
      id={field}
      type={field === 'email' ? 'email' : 'text'}
      autocomplete={field}
      maxlength="200"
      required
      bind:value={payer[field]}
      oninput={() => delete wrong[field]}
      aria-invalid={!!wrong[field]}
      aria-describedby="{field}-about"
    />
    <span id="{field}-about" class={wrong[field] ? 'wrong' : hint && 'hint'}>{wrong[field] ?? hint}</span>
  </div>
{/snippet}

<form bind:this={form} class="stack" onsubmit={order} novalidate>
  {@render children()}
  {@render input('email', t('account.email'), texts.emailHint)}
  {@render input('name', texts.name)}
  <div class="panel stack">
    {#if transfer && !isFree}
      <Method bind:byTransfer={wantsTransfer} takesCards={!!provider.name} payBy={transfer.pay_by} {zone} {buying} />
    {/if}
    {#if refusal}<ProblemBox problem={refusal} />{/if}
    {#if who.question}
      {#await import('$shop/memberships/PersonPicker.svelte') then { default: WhoQuestion }}<WhoQuestion {who} />
      {:catch}<ProblemBox problem={who.question} />{/await}
    {/if}
    {#if provider.test && method === provider.name}<p class="note warn"><strong>{t('pay.test')}</strong></p>{/if}
    {#if method}
      {#snippet button()}
        <button class="button main wide" disabled={isOrdering}>
          <span><Filled text={isOrdering ? t('paying') : labelFor(method)} price={money(total)} /></span>
        </button>
      {/snippet}
      {@render terms(button, method)}
    {:else}<p>{texts.none}</p>{/if}
  </div>
</form>

<style>
  .panel > :global(:last-child) {
    margin-block-end: 0;
  }
</style>
