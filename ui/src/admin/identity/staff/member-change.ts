// Removes a member or changes their role, together with what the owner has chosen for the access that the member gave
// to others: API keys, webhooks, connected apps, invitations and promoters' links.
import type { Schemas } from '$lib/api/client';
import { problemOf } from '$lib/api/problem';

export type GivenAccess = Schemas['GivenAccess'];
export type Choice = 'take_over' | 'end';
/** What the owner has chosen, by the id of the access. */
export type Choices = Record<string, Choice>;

export type MemberChangeRequests = {
  takeOver: (ids: string[]) => Promise<unknown>;
  /** Removes the member, or saves their new role. */
  changeMember: () => Promise<unknown>;
  end: (access: GivenAccess) => Promise<unknown>;
};

const KIND_ORDER: GivenAccess['kind'][] = ['api_key', 'app', 'webhook', 'report_link', 'invitation'];

export function sortedByKind(items: GivenAccess[]): GivenAccess[] {
  return KIND_ORDER.flatMap((kind) => items.filter((access) => access.kind === kind));
}

/**
 * Access that the member made ends unless the owner takes it over. Access whose maker is unknown has no default, because
 * ending it may stop a website, and keeping it may leave the member a way in.
 */
export function choiceFor(access: GivenAccess, choices: Choices): Choice | undefined {
  const defaultChoice = access.ends ? 'end' : undefined;
  return access.can_take_over ? (choices[access.id] ?? defaultChoice) : defaultChoice;
}

export function countUndecided(items: GivenAccess[], choices: Choices): number {
  return items.filter((access) => access.can_take_over && !choiceFor(access, choices)).length;
}

/** An earlier request may have deleted the thing although its answer was lost, so "not found" counts as success. */
export async function ignoreNotFound(deletion: Promise<unknown>): Promise<void> {
  try {
    await deletion;
  } catch (error) {
    if (problemOf(error).status !== 404) throw error;
  }
}

/** Remembers which steps have succeeded, so that `run` can be called again after a failure. */
export class MemberChange {
  /** The step that is under way, or that failed last. */
  step: 'take_over' | 'change_member' | 'end' = 'take_over';

  readonly #takenOverIds = new Set<string>();
  /** These ids may have a new maker even if the request failed, because only its answer may have been lost. */
  readonly #requestedIds = new Set<string>();

  constructor(private readonly requests: MemberChangeRequests) {}

  /**
   * The takeover comes first, because the change deletes whatever the member still has. The deletions come last, so that
   * nothing is lost if the server refuses the change.
   */
  async run(items: GivenAccess[], choices: Choices): Promise<void> {
    const chosen = (choice: Choice) => items.filter((access) => choiceFor(access, choices) === choice);
    if (this.step !== 'end') {
      this.step = 'take_over';
      await this.#takeOver(chosen('take_over'));
      this.step = 'change_member';
      await this.requests.changeMember();
      this.step = 'end';
    }
    await this.#end(chosen('end'));
  }

  async #takeOver(items: GivenAccess[]): Promise<void> {
    const ids = items.map((access) => access.id).filter((id) => !this.#takenOverIds.has(id));
    if (!ids.length) return;
    for (const id of ids) this.#requestedIds.add(id);
    await this.requests.takeOver(ids);
    for (const id of ids) this.#takenOverIds.add(id);
  }

  /** One failure does not stop the other deletions, so that as little as possible stays open. */
  async #end(items: GivenAccess[]): Promise<void> {
    // Access that an earlier attempt took over no longer ends with the member, so it has to be deleted too.
    const remaining = items.filter((access) => !access.ends || this.#requestedIds.has(access.id));
    const errors: unknown[] = [];
    for (const access of remaining) {
      await ignoreNotFound(this.requests.end(access)).catch((error: unknown) => errors.push(error));
    }
    if (errors.length) throw errors[0];
  }
}
