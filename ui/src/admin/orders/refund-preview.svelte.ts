// The server's preview of a refund, with the ways in which the money goes back.
import { client, given, type Schemas } from '../../api/client';
import { type Problem, problemOf } from '../../api/problem';

type Body = Partial<Schemas['RefundBody']>;

/** Without tickets, it previews a refund of all. */
export const previewRefund = (order: string, body: Body = {}): Promise<Schemas['RefundPreview']> =>
  given(
    client.POST('/api/v1/orders/{order}/refunds/preview', {
      params: { path: { order } },
      body: { tickets: [], lines: [], donate_to: null, keep_fees: false, to_gift_voucher: false, reason: '', ...body },
    }),
  );

/** Follows the choices in a dialog. Create it while a component is initialised. */
export class RefundPreview {
  /** Stays while a newer one loads, so that no field disappears under the clerk's hands. */
  answer: Schemas['RefundPreview'] | undefined = $state.raw();
  problem: Problem | undefined = $state.raw();
  isCurrent = $state(false);

  constructor(chosen: () => { order: string; body: Body } | undefined) {
    $effect(() => {
      const asked = chosen();
      let isStale = false;
      [this.isCurrent, this.problem] = [false, undefined];
      if (!asked) this.answer = undefined;
      else
        previewRefund(asked.order, asked.body).then(
          (answer) => isStale || ([this.answer, this.isCurrent] = [answer, true]),
          (error: unknown) => isStale || (this.problem = problemOf(error)),
        );
      return () => void (isStale = true);
    });
  }
}
