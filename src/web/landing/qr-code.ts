import { encode } from 'uqr';
import { createSvg } from '../../graphics/host/dom.ts';

/** The width of the blank margin that QR scanners require, in modules (the code's squares). */
const QUIET_ZONE_MODULES = 4;
/** The capacity of the largest QR code (ISO/IEC 18004, version 40-L). */
const MAX_QR_BYTES = 2_953;

/** Renders `text` as a QR code, or returns null if it is too long. */
export function createQrCodeSvg(text: string): SVGSVGElement | null {
  if (new TextEncoder().encode(text).length > MAX_QR_BYTES) return null;
  const { data, size } = encode(text, { border: QUIET_ZONE_MODULES });
  const dark = data.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')),
  );
  return createSvg(`0 0 ${size} ${size}`, dark.join(''));
}
