//! The till of the person who is signed in. It decides how cash is rounded.
import { onMount } from 'svelte';
import { client, given, type Schemas } from '$lib/api/client';

/** Create it while a component is initialised. */
export class OwnTill {
  current: Schemas['CurrentTill'] | undefined = $state.raw();

  constructor() {
    onMount(() => void this.load());
  }

  /** A failure keeps what was known, and the server decides. */
  async load(): Promise<void> {
    this.current = await given(client.GET('/api/v1/tills/current')).catch(() => this.current);
  }

  /** The open till, if money in this currency counts in it. */
  of(currency: string): Schemas['Till'] | undefined {
    const till = this.current?.till;
    return till?.currency === currency ? till : undefined;
  }

  /** Whether the server would refuse cash in this currency. */
  isMissing(currency: string): boolean {
    return !!this.current?.required && !this.of(currency);
  }

  step(currency: string): number {
    return this.of(currency)?.cash_step ?? this.current?.cash_steps[currency] ?? 1;
  }
}
