// On a phone, "Who's coming?" and the plan each have an entry in the browser's history, under the same address.

type Step = 'party' | 'plan';

export const currentStep = (): Step | undefined => (history.state as { seats?: Step } | null)?.seats;

export function enterPlan(): void {
  if (currentStep() === 'plan') return;
  history.replaceState({ seats: 'party' }, '');
  history.pushState({ seats: 'plan' }, '');
}
