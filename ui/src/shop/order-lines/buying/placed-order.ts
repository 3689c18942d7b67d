// Lets the payment page lead back to an order without tickets, whose id is not known yet when its return URL is set.
import { store, stored } from '$lib/api/storage';

type Placed = { key: string; link: string };
const PLACED = 'usher.donations';
const KEPT_MAX = 5;

export const keepPlaced = (placed: Placed): void =>
  store(PLACED, [placed, ...stored<Placed[]>(PLACED, [])].slice(0, KEPT_MAX));

export const forgetPlaced = (orders: string[]): void =>
  store(
    PLACED,
    stored<Placed[]>(PLACED, []).filter(({ link }) => !orders.some((order) => link.includes(order))),
  );

export const linkToPlaced = (key: string): string | undefined =>
  stored<Placed[]>(PLACED, []).find((one) => one.key === key)?.link;
