/** Points may be decimals, so this removes the rounding errors of their sum. */
export const sumPoints = (points: readonly number[]): number =>
  Math.round(points.reduce((all, one) => all + one, 0) * 1e9) / 1e9
