// How many wheelchair spaces a party needs.
import { placesOf, withCompanion, withinSpaces } from '$domain/seat-map/party';
import type { Selection } from './selection.svelte';

/** Each space allows a companion. */
export function setSpaces(selection: Selection, count: number): void {
  const { types, party, spaces, proposeAgain, lines } = selection;
  [selection.spaces, selection.isNeedGuessed, selection.goesWithout] = [count, false, false];
  selection.party = count > spaces ? withCompanion(types, party, count) : withinSpaces(types, party, count);
  selection.choose(proposeAgain ? [] : placesOf(lines));
}
