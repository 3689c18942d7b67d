//! Where a bar chart has its grid lines and labels.
const MAX_STEPS = 4;

/** Round, whole values from 0, or from `min` if that is negative, up to at least `max`. */
export function gridLines(max: number, min = 0): number[] {
  const [above, below] = [Math.max(0, max), Math.max(0, -min)];
  const least = Math.max(1, (above + below) / MAX_STEPS);
  const power = 10 ** Math.floor(Math.log10(least));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
  const under = Math.ceil(below / step);
  return Array.from({ length: under + Math.max(1, Math.ceil(above / step)) + 1 }, (_, i) => (i - under) * step);
}

/** Which days get a label if `room` labels fit: evenly spaced around `anchor`, in whole weeks unless they are close together. */
export function labelled(days: number, room: number, anchor = days - 1): number[] {
  const least = Math.ceil(days / Math.max(1, room));
  const step = least > 3 ? Math.ceil(least / 7) * 7 : least;
  return Array.from({ length: days }, (_, i) => i).filter((i) => (anchor - i) % step === 0);
}
