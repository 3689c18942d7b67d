// One subscriber's renewal as their page shows it, and the answers that they can give.
import { client, given } from '$lib/api/client';
import { type Problem, problemOf } from '$lib/api/problem';
import { holdRenewal, saveItem, syncBasket } from '$shop/basket/store.svelte';
import { sayIf } from '$lib/i18n/words.svelte';
import { wear } from '$lib/components/brand.svelte';
import { Work } from '$lib/components/work.svelte';
import { go, here } from '$lib/navigation/router.svelte';
import { FREE, House } from '$domain/seat-map/house';
import { type Offer, readOffer, tiersOfOffer } from '$domain/subscriptions/offer';
import { type Answer, readRight, type Right, sendAnswer } from './seat-right-api';
import { atRenewalPrices } from '$domain/renewal/prices';

/** Nobody needs to know what is free: wishes may be for anybody's seats. */
async function readHouse(offer: Offer, { plan, showtime }: NonNullable<Offer['home']>): Promise<House> {
  const [geometry, home] = await Promise.all([
    given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan } } })),
    given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime } } })),
  ]);
  const house = new House(geometry, tiersOfOffer(atRenewalPrices(offer)), home);
  house.states.fill(FREE);
  return house;
}

export class Renewal {
  right: Right | undefined = $state.raw();
  /** Absent while the subscription is not public. */
  offer: Offer | undefined = $state.raw();
  house: House | undefined = $state.raw();
  problem: Problem | undefined = $state.raw();
  houseProblem: Problem | undefined = $state.raw();
  /** How many answers have gone through. */
  answers = $state(0);
  private readonly work = new Work();
  private reads = 0;

  constructor(readonly code: string) {}

  get isBusy(): boolean {
    return this.work.busy;
  }
  /** Why the last answer was refused. */
  get refusal(): Problem | undefined {
    const { problem } = this.work;
    const code = [problem?.reason, problem?.code].map((one) => `renew.${one}`).find((one) => sayIf(`problem.${one}`));
    return problem && code ? { ...problem, code } : problem;
  }
  get zone(): string {
    return this.right?.dates?.[0]?.zone ?? this.offer?.dates[0]?.zone ?? 'UTC';
  }

  readonly load = async (): Promise<void> => {
    const read = ++this.reads;
    try {
      const right = await readRight(this.code);
      if (!right) return void (this.problem = { code: 'not-found', status: 404 });
      void wear(right.organization);
      this.offer ??= await readOffer(right.package).catch((error: unknown) => {
        if (problemOf(error).status !== 404) throw error;
        return undefined;
      });
      if (read !== this.reads) return;
      [this.right, this.problem] = [right, undefined];
      void this.loadHouse();
    } catch (error) {
      // A failed reload keeps the data that is already on the page.
      if (!this.right) this.problem = problemOf(error);
    }
  };

  readonly loadHouse = async (): Promise<void> => {
    const { offer } = this;
    if (this.house || !offer?.home) return;
    try {
      const house = await readHouse(offer, offer.home);
      [this.house, this.houseProblem] = [this.house ?? house, undefined];
    } catch (error) {
      this.houseProblem = problemOf(error);
    }
  };

  /** Says whether it worked. After a refusal the page shows how things stand, which may be the reason. */
  private async change(what: (right: Right) => Promise<void>): Promise<boolean> {
    const { right, work } = this;
    if (!right || work.busy) return false;
    await work.do(() => what(right));
    if (work.problem) await this.load();
    return !work.problem;
  }

  readonly answer = (body: Answer): Promise<boolean> =>
    this.change(async (before) => {
      const right = await sendAnswer(before.id, this.code, body);
      this.reads += 1;
      this.right = right;
      this.answers += 1;
      // The answer has ended any hold that an earlier visit to the checkout left in the basket.
      void syncBasket();
    });

  readonly checkOut = (): Promise<boolean> =>
    this.change(async ({ id, package_name: title, organization }) => {
      const [renewal, steps] = [{ right: id, code: this.code }, here.steps];
      const hold = await holdRenewal(renewal);
      const startsAt = hold.package?.dates[0]?.starts_at ?? '';
      const item = { hold: hold.id, token: hold.token ?? '', showtime: '', title, startsAt, zone: this.zone };
      saveItem({ ...item, organization, renewal }, hold);
      if (here.steps === steps) go(`/c/${hold.id}`);
    });
}
