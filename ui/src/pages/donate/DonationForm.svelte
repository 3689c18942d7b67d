<!-- How much to give, who gives it, and how they pay. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { client, drawn, given, type Schemas } from '../../api/client';
  import { rememberedBuyer } from '../../api/kept';
  import { type Problem, problemOf, told } from '../../api/problem';
  import { leaveFor } from '../../basket/leave';
  import { money } from '../../i18n/format';
  import { language, say } from '../../i18n/words.svelte';
  import Donations from '../../lines/buying/Donations.svelte';
  import { tell } from '../../lines/buying/words';
  import { brand, houseName, ofHouse } from '../../parts/brand.svelte';
  import Filled from '../../parts/Filled.svelte';
  import ProblemBox from '../../parts/ProblemBox.svelte';
  import Method from '../../paying/Method.svelte';
  import { explained } from '../../paying/words';
  import { PaymentMethod } from '../../show/payment-method.svelte';
  import { keepPlaced } from './placed';

  type Props = { organization: string; funds: Schemas['Fund'][]; options: Schemas['PaymentOptions'] };
  let { organization, funds, options }: Props = $props();
  type Field = 'email' | 'name';
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const provider = new PaymentMethod();
  onMount(() => void provider.load(organization));

  let donations: Schemas['NewDonation'][] = $state.raw([]);
  let amounts: ReturnType<typeof Donations> | undefined = $state();
  let form: HTMLFormElement | undefined = $state();
  const donor = $state({ email: rememberedBuyer()?.email ?? '', name: rememberedBuyer()?.name ?? '' });
  let wantsTransfer = $state(false);
  let wrong: Partial<Record<Field | 'amount', string>> = $state({});
  let refusal: Problem | undefined = $state.raw();
  let isOrdering = $state(false);
  /** A request that got no answer is repeated with its key, so that it stays one order. */
  let unanswered = { body: '', key: '' };

  const total = $derived({ ...options.total, amount: donations.reduce((sum, { amount }) => sum + amount, 0) });
  const method = $derived(options.transfer && (wantsTransfer || !provider.name) ? 'transfer' : provider.name);
  const label = $derived.by(() => {
    if (isOrdering) return say('paying');
    return total.amount ? tell(method === 'transfer' ? 'donate.transfer' : 'donate.pay') : say('nav.donate');
  });

  async function correct(found: typeof wrong): Promise<void> {
    wrong = found;
    await tick();
    form?.querySelector<HTMLElement>(found.amount ? '[data-fund] :is(button, input)' : '[aria-invalid=true]')?.focus();
  }

  async function donate(submitted: SubmitEvent): Promise<void> {
    submitted.preventDefault();
    if (isOrdering || !method || amounts?.finish()) return;
    const buyer = { name: donor.name.trim(), email: donor.email.trim(), language: language() };
    await correct({
      ...(total.amount ? {} : { amount: tell('donate.amount.missing') }),
      ...(/^[^@\s]+@[^@\s]+\.[^@\s]+$/.test(buyer.email) ? {} : { email: say('form.email.wrong') }),
      ...(buyer.name ? {} : { name: say('form.name.missing') }),
    });
    if (isOrdering || Object.keys(wrong).length) return;
    [isOrdering, refusal] = [true, undefined];
    const [text, shown] = [JSON.stringify([donations, buyer, method]), total];
    if (unanswered.body !== text) unanswered = { body: text, key: drawn() };
    // The whole key would let whoever sees the URL repeat the request, and get the order's token.
    const key = unanswered.key.slice(0, 8);
    const return_url = `${location.origin}/donate?of=${organization}&placed=${key}&payment={PAYMENT_STATUS_TOKEN}`;
    try {
      const order = await given(
        client.POST('/api/v1/donation-orders', {
          headers: { 'Idempotency-Key': unanswered.key },
          body: { donations, buyer, payment: { method, return_url } },
        }),
      );
      keepPlaced({ key, link: `/o/${order.id}#${order.token}` });
      leaveFor(order, order.token ?? '', shown, false);
    } catch (error) {
      await explain(problemOf(error));
      isOrdering = false;
    }
  }

  async function explain(problem: Problem): Promise<void> {
    if (problem.status >= 400 && problem.status < 500) unanswered = { body: '', key: '' };
    const field = /^\/buyer\/(name|email)$/.exec(problem.pointer ?? '')?.[1];
    if (field) await correct({ [field]: told(problem) });
    else refusal = problem.code === 'amount-too-small' ? { ...problem, code: 'gift-too-small' } : explained(problem);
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
      bind:value={donor[field]}
      oninput={() => delete wrong[field]}
      aria-invalid={!!wrong[field]}
      aria-describedby="{field}-about"
    />
    <span id="{field}-about" class={wrong[field] ? 'wrong' : hint && 'hint'}>{wrong[field] ?? hint}</span>
  </div>
{/snippet}

<form bind:this={form} class="stack" onsubmit={donate} novalidate>
  <Donations
    bind:this={amounts}
    {funds}
    currency={total.currency}
    {donations}
    mayDecline={false}
    onchange={(changed) => ((donations = changed), delete wrong.amount)}
  />
  {#if wrong.amount}<p class="note bad" role="alert">{wrong.amount}</p>{/if}
  {@render input('email', say('account.email'), tell('donate.email.hint'))}
  {@render input('name', tell('donate.name'))}
  <div class="panel stack">
    {#if options.transfer}
      <Method
        bind:byTransfer={wantsTransfer}
        takesCards={!!provider.name}
        payBy={options.transfer.pay_by}
        {zone}
        buying="donation"
      />
    {/if}
    {#if refusal}<ProblemBox problem={refusal} />{/if}
    {#if provider.test && method !== 'transfer'}<p class="note warn"><strong>{say('pay.test')}</strong></p>{/if}
    {#if method}
      <button class="button main wide" disabled={isOrdering}>
        <span><Filled text={label} price={money(total)} /></span>
      </button>
      <p class="small dim">
        {tell('donate.to', { house: brand()?.seller?.name ?? houseName() })}
        <a href="/privacy{ofHouse()}" target="_blank">{say('nav.privacy')}</a>
      </p>
    {:else}<p>{tell('donate.none')}</p>{/if}
  </div>
</form>

<style>
  .panel > :last-child {
    margin-block-end: 0;
  }
</style>
