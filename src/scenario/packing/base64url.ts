/** Encodes bytes as unpadded base64url, which is safe to use in a URL. */
export const toBase64Url = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');

/** Decodes unpadded base64url. Returns null if `toBase64Url` could not have produced the text. */
export function fromBase64Url(text: string): Uint8Array | null {
  // A single leftover character means that the text was truncated.
  if (!/^[\w-]*$/.test(text) || text.length % 4 === 1) return null;
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = Uint8Array.from(binary, (char) => char.charCodeAt(0));
  // `atob` ignores nonzero padding bits, which mean that the text was truncated or altered.
  return toBase64Url(bytes) === text ? bytes : null;
}
