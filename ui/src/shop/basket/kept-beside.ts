// The holds and unpaid orders that the buyer wants to keep beside other tickets for the same date, so is not asked again.
import { store, stored, visit } from '$lib/api/storage';

const KEPT_BESIDE = 'usher.beside';

export const keptBeside = (): string[] => stored<string[]>(KEPT_BESIDE, [], visit);
export const keepBeside = (id: string): void => store(KEPT_BESIDE, [...keptBeside(), id], visit);
