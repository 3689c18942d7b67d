// The money side of an exchange: the server's preview of the latest input, and the request that confirms it.
import { untrack } from 'svelte';
import { client, given, type Schemas } from '$lib/api/client';
import { Once } from '$lib/api/idempotency';
import { type Problem, problemOf } from '$lib/api/problem';
import { Latest } from '$admin/kit/latest';
import { isOtherMethod } from '$admin/shared/orders/owed';
import { partsOf } from '$admin/shared/tenders/usual-payout';
import { Payment } from '$admin/shared/tenders/payment.svelte';
import { restOf } from '$admin/shared/tenders/tenders';
import { OwnTill } from '$admin/shared/tenders/till.svelte';
import { amountOf } from '$admin/kit/money/amounts';
import { Justification } from '$admin/selling/unusual-refunds/justification.svelte';

type Body = Schemas['ExchangeBody'];
export type Change = Pick<Body, 'tickets' | 'holds' | 'ticket_types'>;
export type Exchanged = { order: Schemas['Order']; prints: boolean; change: number | undefined };

/** Create it while a component is initialised. */
export class Settlement {
  fee = $state('');
  waivesDifference = $state(false);
  lowerPrice: NonNullable<Body['lower_price']> = $state('refund');
  paysOutLater = $state(false);
  isBeyondLimit = $state(false);
  /** Stays on the page while a newer one loads, so that no field disappears under the clerk's hands. */
  preview: Schemas['ExchangePreview'] | undefined = $state.raw();
  problem: Problem | undefined = $state.raw();
  isBusy = $state(false);
  readonly till = new OwnTill();
  readonly justification = new Justification({
    choices: () => this.payment?.terms.out && this.payment.tenders.map(({ method, amount }) => [method, amount]),
    previewed: () =>
      this.payment?.terms.out && isOtherMethod(this.order, this.payment.tenders) ? ['other_method'] : [],
  });

  readonly #body: Body | undefined;
  #previewed: Body | undefined = $state.raw();
  #once = new Once();
  readonly #latest = new Latest();
  readonly #incoming: Payment;
  readonly #outgoing: Payment;

  constructor(
    readonly order: Schemas['Order'],
    change: () => Change | undefined,
  ) {
    const { till } = this;
    const nothing = { ...order.total, amount: 0 };
    this.#incoming = new Payment({
      due: () => this.preview?.difference ?? nothing,
      ways: () => (order.buyer.name ? ['cash', 'card', 'gift', 'invoice'] : ['cash', 'card', 'gift']),
      till,
    });
    if (order.buyer.name && order.unpaid?.amount) this.#incoming.choose('invoice');
    this.#outgoing = new Payment({
      due: () => this.preview?.returned?.to_pay_out ?? nothing,
      ways: () => ['cash', 'card', 'transfer', 'gift'],
      till,
      out: true,
    });
    this.#body = $derived(this.#bodyFor(change()));
    $effect(() => {
      if (this.#body) void untrack(() => this.refresh());
      else this.#latest.cancel();
    });
  }

  get feeAmount(): number | undefined {
    return this.fee.trim() ? amountOf(this.fee, this.order.total.currency) : 0;
  }
  get isCurrent(): boolean {
    return !!this.#body && this.#previewed === this.#body;
  }
  /** What changes hands at the desk, if anything does. */
  get payment(): Payment | undefined {
    if (this.#incoming.terms.due().amount > 0) return this.#incoming;
    return this.#outgoing.terms.due().amount && !this.paysOutLater ? this.#outgoing : undefined;
  }
  /** The difference after cash rounding, less what vouchers and credit have settled. Negative if money goes back. */
  get amount(): number {
    const difference = this.preview?.difference.amount ?? 0;
    const settled = this.#incoming.parts.filter(({ method }) => method === 'gift');
    return restOf(difference, settled) + Math.sign(difference) * (this.payment?.cash?.rounding ?? 0);
  }
  /** Whether only the amount due changes, so that the clerk neither takes nor returns money. */
  get isOnInvoice(): boolean {
    if (this.amount < 0) return this.preview?.returned?.deducted.amount === -this.amount;
    const methods = this.payment?.tenders.map(({ method }) => method).filter((method) => method !== 'gift') ?? [];
    return methods.length > 0 && methods.every((method) => method === 'invoice');
  }
  get isReady(): boolean {
    return this.isCurrent && !this.isBusy && !this.payment?.missing && !this.justification.isMissing;
  }

  #bodyFor(change: Change | undefined): Body | undefined {
    if (!change || this.feeAmount === undefined) return undefined;
    return {
      ...change,
      fee: this.feeAmount,
      lower_price: this.lowerPrice,
      waive_difference: this.waivesDifference,
      beyond_limit: this.isBeyondLimit,
    };
  }

  async refresh(): Promise<void> {
    const body = this.#body;
    this.problem = this.#previewed = undefined;
    if (!body) return;
    const params = { path: { order: this.order.id } };
    await this.#latest.run({
      read: () => given(client.POST('/api/v1/orders/{order}/exchanges/preview', { params, body })),
      onvalue: (preview) => this.#take(body, preview),
      onproblem: (problem) => (this.problem = problem),
    });
  }

  #take(body: Body, preview: Schemas['ExchangePreview']): void {
    const toPayOut = preview.returned?.to_pay_out.amount;
    if (toPayOut && toPayOut !== this.#outgoing.terms.due().amount) {
      this.#outgoing.propose(partsOf(preview.usual_payout));
    }
    this.preview = preview;
    // Credit that was chosen for a larger difference would now pay too much.
    if (this.#incoming.rest < 0) this.#incoming.parts = [];
    this.#previewed = body;
    this.#once = new Once();
  }

  /** Returns nothing if the server refused. */
  async confirm(): Promise<Schemas['Order'] | undefined> {
    if (!this.#body || !this.isReady) return undefined;
    const params = { path: { order: this.order.id } };
    const payment = this.payment && { method: 'box_office', tenders: this.payment.tenders };
    const reason = this.justification.ifUnusual;
    const body = { ...this.#body, payment, reason, expected_difference: this.preview?.difference.amount };
    this.isBusy = true;
    this.problem = undefined;
    try {
      return await this.justification.attempt(() =>
        this.#once.send((headers) => given(client.POST('/api/v1/orders/{order}/exchanges', { params, headers, body }))),
      );
    } catch (error) {
      const problem = problemOf(error);
      if (problem.reason === 'difference-changed') await this.refresh();
      this.problem = problem;
      return undefined;
    } finally {
      this.isBusy = false;
    }
  }
}
