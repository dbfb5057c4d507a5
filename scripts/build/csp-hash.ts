import { createHash } from 'node:crypto';

/** Returns the Content Security Policy hash source that allows an inline script or style. */
export const cspHash = (text: string): string =>
  `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
