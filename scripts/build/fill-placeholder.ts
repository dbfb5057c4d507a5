/** A text with something in the place that was kept for it, which has to be there. */
export function fillPlaceholder(
  text: string,
  placeholder: string | RegExp,
  content: string,
): string {
  const parts = text.split(placeholder);
  if (parts.length === 1) throw new Error(`there is no ${placeholder} to be filled`);
  return parts.join(content);
}
