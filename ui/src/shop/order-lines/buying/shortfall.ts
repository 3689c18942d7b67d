// Finds out which of the wanted lines an order was refused for, by comparing them with what is on offer now.
import type { Problem } from '$lib/api/problem';
import type { WantedLines } from '$shop/basket/wanted-lines.svelte';
import type { Offers } from '$shop/order-lines/offers.svelte';
import { lacking, stillAvailable } from './extra-choices';
import { t } from 'texts:buying';

/** `rest` is what can still be bought. */
export type Shortfall = { names: string[]; rest: WantedLines };
type Refused = { problem: Problem; lines: WantedLines; organization: string; ticketsAt: (showtime: string) => number };

export async function findShortfall(offers: Offers, refused: Refused): Promise<Shortfall | undefined> {
  const { problem, lines, organization, ticketsAt } = refused;
  const showtimes = [...new Set(lines.extras.map(({ showtime }) => showtime ?? ''))];
  // What has been withdrawn has its name only in the earlier offers.
  const known = [...Object.values(offers.extras).flat(), ...(offers.funds ?? [])];
  const nameOf = (id: string) => known.find((one) => one.id === id)?.name;
  await Promise.all([
    ...showtimes.map((id) => offers.loadExtras(id)),
    lines.donations.length && offers.loadFunds(organization),
  ]);

  const names: string[] = [];
  const extras = showtimes.flatMap((id) => {
    const [offered, chosen] = [offers.extras[id], lines.extras.filter(({ showtime }) => showtime === id)];
    const available = offered ? stillAvailable(offered, chosen, ticketsAt(id)) : chosen;
    names.push(...lacking(chosen, available).map((extra) => nameOf(extra) ?? t('extras.title')));
    return available;
  });
  const isExample = problem.reason === 'lines-with-example';
  const donations = lines.donations.filter(({ fund }) => {
    const isOpen = !isExample && (offers.funds?.some(({ id }) => id === fund) ?? true);
    const name = nameOf(fund);
    if (!isOpen) names.push(name ? t('donation', { fund: name }) : t('donation.name'));
    return isOpen;
  });
  const losesGift = !!lines.gift && (isExample || problem.reason === 'gifts-not-offered');
  if (losesGift) names.push(t('gift'));
  const rest = { extras, donations, gift: losesGift ? null : lines.gift };
  return names.length ? { names: [...new Set(names)], rest } : undefined;
}
