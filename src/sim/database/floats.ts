/** Stores and shows FLOAT, FLOAT(m,d) and DOUBLE(m,d) as MySQL does. */

/** With `single`, the column is a FLOAT. `digits` and `scale` are those of DOUBLE(m,d). */
export interface FloatType {
  readonly kind: 'double';
  readonly single?: true;
  readonly digits?: number;
  readonly scale?: number;
}

export const roundHalfEven = (value: number): number =>
  (Math.abs(value % 1) === 0.5 ? 2 * Math.round(value / 2) : Math.round(value)) + 0;

/** Returns the number that the column stores, which is not finite if it is out of range. */
export function toStoredFloat({ single, digits = 0, scale }: FloatType, value: number): number {
  let stored = value;
  if (scale !== undefined) {
    const [whole, unit] = [Math.floor(value), Number(`1e${scale}`)];
    stored = whole + roundHalfEven((value - whole) * unit) / unit;
    if (Math.abs(stored) > Number(`1e${digits - scale}`) - 1 / unit) return Number.NaN;
  }
  return (single ? Math.fround(stored) : stored) + 0;
}

const EXTRA_DIGITS = 40;
const EVEN_TIE = new RegExp(`(?<=[02468])\\.?50{${EXTRA_DIGITS - 1}}(?=e|$)`);

/** JavaScript rounds an exact tie away from zero, and MySQL to the even digit. */
function formatHalfEven(format: (decimals: number) => string, decimals: number): string {
  const exact = format(decimals + EXTRA_DIGITS);
  return EVEN_TIE.test(exact) ? exact.replace(EVEN_TIE, '') : format(decimals);
}

export function formatFloat({ single, scale }: FloatType, value: number): number | string {
  if (scale === undefined)
    return single ? Number(formatHalfEven((decimals) => value.toExponential(decimals), 5)) : value;
  const [whole, fraction = ''] = String(value).split('.');
  return fraction.length < scale && !String(value).includes('e')
    ? `${whole}.${fraction.padEnd(scale, '0')}`
    : formatHalfEven((decimals) => value.toFixed(decimals), scale);
}
