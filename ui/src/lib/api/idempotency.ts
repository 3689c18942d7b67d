// One idempotency key for one request, so that pressing the button again after a lost answer does nothing twice.
import { drawn } from './client';
import { problemOf } from './problem';

export class Once {
  #key = drawn();
  #sent: string | undefined;

  /** Another `content` than last time gets a new key. Without one, the server refuses a changed repeat once. */
  async send<T>(request: (headers: Record<string, string>) => Promise<T>, content?: unknown): Promise<T> {
    const sent = JSON.stringify(content);
    if (sent !== this.#sent) [this.#key, this.#sent] = [drawn(), sent];
    try {
      const answer = await request({ 'Idempotency-Key': this.#key });
      this.#key = drawn();
      return answer;
    } catch (error) {
      // The server would repeat a refusal for the same key.
      const { status } = problemOf(error);
      if (status >= 400 && status < 500) this.#key = drawn();
      throw error;
    }
  }
}
