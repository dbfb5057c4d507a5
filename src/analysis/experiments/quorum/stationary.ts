/** From each state to each, so many times a year. */
export type TransitionRateMatrix = readonly Float64Array[];

/**
 * The share of time that is spent in each state, by the elimination of Grassmann, Taksar and Heyman. It never
 * subtracts, so a share of 1e-30 has as many true digits as one of a half. The flows are used up.
 */
export function stationaryDistribution(matrix: TransitionRateMatrix): readonly number[] {
  for (let last = matrix.length - 1; last > 0; last--) eliminateState(matrix, last);
  const weights = [1];
  for (let state = 1; state < matrix.length; state++)
    weights.push(
      weights.reduce((sum, weight, from) => sum + weight * (matrix[from]?.[state] ?? 0), 0),
    );
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  return weights.map((weight) => weight / total);
}

/** Leads what flows into the last state on to where it flows from there. */
function eliminateState(matrix: TransitionRateMatrix, last: number): void {
  const outRates = matrix[last]?.subarray(0, last) ?? new Float64Array();
  const totalOutRate = outRates.reduce((sum, flow) => sum + flow, 0);
  for (const flow of matrix.slice(0, last)) {
    const inRate = (flow[last] ?? 0) / totalOutRate;
    flow[last] = inRate;
    // The innermost of three loops: an iterator would take most of the time.
    if (inRate > 0)
      for (let to = 0; to < last; to++) flow[to] = (flow[to] ?? 0) + inRate * (outRates[to] ?? 0);
  }
}
