// The reason for a refund or a payout, which the server requires if it is unusual.
import type { Schemas } from '$lib/api/client';
import { type Problem, problemOf } from '$lib/api/problem';

export type Unusual = Schemas['Unusual'];
type Terms = {
  /** The choices that decide whether it is unusual. A refusal holds only while they stay the same. */
  choices: () => unknown;
  previewed?: () => Unusual[] | undefined;
};

export class Justification {
  reason = $state('');
  #refusal: { choices: string; unusual: Unusual[] } | undefined = $state.raw();

  constructor(private readonly terms: Terms) {}

  get #choices(): string {
    return JSON.stringify(this.terms.choices());
  }
  /** Whether the server has refused these choices for want of a reason. */
  get wasRefused(): boolean {
    return !!this.#refusal && this.#refusal.choices === this.#choices;
  }
  get unusual(): Unusual[] {
    return (this.wasRefused ? this.#refusal?.unusual : this.terms.previewed?.()) ?? [];
  }
  get isMissing(): boolean {
    return this.unusual.length > 0 && !this.reason.trim();
  }
  /** For a dialog that shows the field only when it is needed: a hidden reason is not sent. */
  get ifUnusual(): string {
    return this.unusual.length ? this.reason.trim() : '';
  }

  readonly give = (reason: string): void => {
    this.reason = reason;
  };

  /** Returns nothing if the server wants a reason first. Other refusals are thrown. */
  async attempt<T>(request: () => Promise<T>): Promise<T | undefined> {
    const choices = this.#choices;
    try {
      return await request();
    } catch (error) {
      const { reason, unusual }: Problem & { unusual?: Unusual[] } = problemOf(error);
      if (reason !== 'reason-required' || !unusual?.length) throw error;
      this.#refusal = { choices, unusual };
      return undefined;
    }
  }
}
