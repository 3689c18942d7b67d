//! What giving tickets back returns, as the cluster reckons it before anybody does so.
import { client, given, type Schemas } from './client';
import { type Problem, problemOf } from './problem';

type Asked = { order: string; body: Partial<Schemas['RefundBody']>; headers?: Record<string, string> };

const previewOf = ({ order, body, headers = {} }: Asked): Promise<Schemas['RefundPreview']> =>
  given(client.POST('/api/v1/orders/{order}/refunds/preview', { params: { path: { order } }, headers, body: body as Schemas['RefundBody'] }));

/** Refused where the refund itself would be. */
export const previewRefundAmount = async (asked: Asked): Promise<Schemas['Money']> => (await previewOf(asked)).amount;

/** What would go back for what is chosen: asked again whenever that changes. To be made while a page is. */
export class Preview {
  amount: Schemas['Money'] | undefined = $state.raw();
  /** The order lines that are in `amount`. */
  lines: Schemas['RefundedLine'][] | undefined = $state.raw();
  /** The part of `amount` that is set off against an unpaid invoice or a chargeback. */
  deducted = $state(0);
  problem: Problem | undefined = $state.raw();

  constructor(chosen: () => Asked | undefined) {
    $effect(() => {
      const asked = chosen();
      let over = false;
      this.amount = this.lines = this.problem = undefined;
      this.deducted = 0;
      if (asked) previewOf(asked).then(({ amount, lines, returned }) => over || ([this.amount, this.lines, this.deducted] = [amount, lines, returned.deducted.amount]), (error: unknown) => over || (this.problem = problemOf(error)));
      return () => void (over = true);
    });
  }
}
