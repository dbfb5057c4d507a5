/**
 * Replaces every occurrence of `placeholder` in `text` with `content`. Throws if the placeholder is
 * missing.
 */
export function fillPlaceholder(
  text: string,
  placeholder: string | RegExp,
  content: string,
): string {
  const parts = text.split(placeholder);
  if (parts.length === 1) throw new Error(`placeholder ${placeholder} was not found`);
  return parts.join(content);
}
