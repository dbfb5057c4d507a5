/** From each state to each, so many times a year. */
export type Flows = readonly Float64Array[];

/**
 * The share of time that is spent in each state, by the elimination of Grassmann, Taksar and Heyman. It never
 * subtracts, so a share of 1e-30 has as many true digits as one of a half. The flows are used up.
 */
export function sharesOf(flows: Flows): readonly number[] {
  for (let last = flows.length - 1; last > 0; last--) eliminate(flows, last);
  const weights = [1];
  for (let state = 1; state < flows.length; state++)
    weights.push(
      weights.reduce((sum, weight, from) => sum + weight * (flows[from]?.[state] ?? 0), 0),
    );
  const all = weights.reduce((sum, weight) => sum + weight, 0);
  return weights.map((weight) => weight / all);
}

/** Leads what flows into the last state on to where it flows from there. */
function eliminate(flows: Flows, last: number): void {
  const onward = flows[last]?.subarray(0, last) ?? new Float64Array();
  const out = onward.reduce((sum, flow) => sum + flow, 0);
  for (const flow of flows.slice(0, last)) {
    const into = (flow[last] ?? 0) / out;
    flow[last] = into;
    // The innermost of three loops: an iterator would take most of the time.
    if (into > 0)
      for (let to = 0; to < last; to++) flow[to] = (flow[to] ?? 0) + into * (onward[to] ?? 0);
  }
}
