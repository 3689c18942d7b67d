// What a visitor has for one performance or subscription as a member, as somebody who is joining, or with a presale code.
import type { Schemas } from '$lib/api/client';
import { now } from '$lib/api/now.svelte';
import { store, stored, visit } from '$lib/api/storage';
import { itemFor } from '$shop/basket/store.svelte';
import {
  type Member,
  type PricedScheme,
  readBenefits,
  readHousehold,
  readSchemes,
} from '$domain/memberships/membership-api';
import { hasJoined } from '$domain/memberships/joined.svelte';
import { currentMemberships, earliest, presaleFor, presalesOf, type Sale } from '$domain/memberships/presale-rules';

type Chosen = { joining?: string; code?: string; codeFrom?: string | undefined };

export class Access {
  protected people: Member[] = $state.raw([]);
  /** Those on sale that the visitor is not in. */
  schemes: PricedScheme[] = $state.raw([]);
  benefits: Schemas['MemberBenefits'] | undefined = $state.raw();
  /** It lasts for the visit, so that it survives a reload and the way from the queue to the seats. */
  chosen: Chosen = $state.raw({});

  constructor(readonly sale: Sale) {
    // Once everybody can book, a membership that was only chosen to get in is not put into the basket.
    if (presalesOf(sale, now()).length) this.chosen = stored(`usher.presale.${sale.id}`, {}, visit);
    // The membership may have been paid for in another tab.
    if (hasJoined(this.chosen.joining ?? '')) this.choose({ joining: '' });
  }

  /** When this visitor's presale opens, if they have one. */
  get from(): string | undefined {
    const { sale, people, benefits, chosen } = this;
    const own = benefits
      ? [benefits.presale_from]
      : [presaleFor(sale, undefined, chosen.joining), ...people.map((member) => presaleFor(sale, member))];
    return earliest([...own, chosen.codeFrom]);
  }

  choose(changed: Chosen): void {
    this.chosen = { ...this.chosen, ...changed };
    store(`usher.presale.${this.sale.id}`, this.chosen, visit);
  }

  /** A failed request only hides an offer, because tickets must sell without any of this. */
  async load(): Promise<void> {
    const { organization } = this.sale;
    const [people, schemes] = await Promise.all([
      readHousehold(organization).catch(() => []),
      readSchemes(organization).catch(() => []),
    ]);
    const own = people.flatMap(currentMemberships).map(({ scheme }) => scheme);
    [this.people, this.schemes] = [people, schemes.filter(({ id }) => !own.includes(id))];
    if (own.includes(this.chosen.joining ?? '')) this.choose({ joining: '' });
    await this.loadBenefits();
  }

  async loadBenefits(): Promise<void> {
    const [{ id: showtime }, { joining }] = [this.sale, this.chosen];
    const query = { joining: joining || undefined, customer: itemFor(showtime)?.customer };
    const hasAny = (this.people.length || joining) && !showtime.startsWith('pkg_');
    this.benefits = hasAny ? await readBenefits(showtime, query).catch(() => undefined) : undefined;
  }
}
