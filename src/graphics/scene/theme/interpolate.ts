/** D3's `interpolateNumber` does the same, but would add d3-color to the first script. */
export const numberBetween = (a: number, b: number, t: number): number => a * (1 - t) + b * t;
