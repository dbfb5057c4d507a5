import { memo, type ReactNode } from 'react';
import { encode } from 'uqr';

/** The width of the blank margin that QR scanners require, in modules (the code's squares). */
const QUIET_ZONE_MODULES = 4;
/** The capacity of the largest QR code (ISO/IEC 18004, version 40-L). */
const MAX_QR_BYTES = 2_953;

export const fitsInQrCode = (text: string): boolean =>
  new TextEncoder().encode(text).length <= MAX_QR_BYTES;

/** Renders `text` as a QR code, or nothing if it is too long. The caller labels and sizes it. */
export const QrCode = memo(function QrCodeSvg({ text }: { readonly text: string }): ReactNode {
  if (!fitsInQrCode(text)) return null;
  const { data, size } = encode(text, { border: QUIET_ZONE_MODULES });
  const dark = data.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')),
  );
  return (
    <svg viewBox={`0 0 ${size} ${size}`} aria-hidden="true">
      <path d={dark.join('')} />
    </svg>
  );
});
