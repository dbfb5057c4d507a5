/** A text with something in the place that was kept for it, which has to be there. */
export function withContent(text: string, place: string | RegExp, content: string): string {
  const parts = text.split(place);
  if (parts.length === 1) throw new Error(`there is no ${place} to be filled`);
  return parts.join(content);
}
