import { encode } from 'uqr';
import { createSvg } from '../../graphics/host/dom.ts';

/** Light around the code: readers need so many of its squares. */
const QUIET_ZONE_MODULES = 4;
/** The largest code takes no more (ISO/IEC 18004, version 40-L). */
const MAX_QR_BYTES = 2_953;

/** A text as a code for cameras; null for one that fits none. */
export function createQrCodeSvg(text: string): SVGSVGElement | null {
  if (new TextEncoder().encode(text).length > MAX_QR_BYTES) return null;
  const { data, size } = encode(text, { border: QUIET_ZONE_MODULES });
  const dark = data.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')),
  );
  return createSvg(`0 0 ${size} ${size}`, dark.join(''));
}
