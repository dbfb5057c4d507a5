/** Transition rates per year, indexed as `matrix[from][to]`. */
export type TransitionRateMatrix = readonly Float64Array[];

/**
 * Returns the long-run fraction of time spent in each state, using Grassmann-Taksar-Heyman
 * elimination. The algorithm never subtracts, so a probability of 1e-30 is as precise as one of
 * 0.5. Overwrites `matrix`.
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

/**
 * Eliminates state `last` by redistributing its incoming rates over the states that it leads to.
 */
function eliminateState(matrix: TransitionRateMatrix, last: number): void {
  const outRates = matrix[last]?.subarray(0, last) ?? new Float64Array();
  const totalOutRate = outRates.reduce((sum, flow) => sum + flow, 0);
  for (const flow of matrix.slice(0, last)) {
    const inRate = (flow[last] ?? 0) / totalOutRate;
    flow[last] = inRate;
    // This is the innermost of three loops, where an iterator would dominate the running time.
    if (inRate > 0)
      for (let to = 0; to < last; to++) flow[to] = (flow[to] ?? 0) + inRate * (outRates[to] ?? 0);
  }
}
