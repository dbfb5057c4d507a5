/**
 * True if a wheel event over a picture should scroll the page instead. That is the case when the
 * page is taller than the window, as it is when zoomed.
 */
export const wheelScrollsPage = ({ deltaX, deltaY, ctrlKey, metaKey }: WheelEvent): boolean =>
  !(ctrlKey || metaKey) &&
  Math.abs(deltaY) > Math.abs(deltaX) &&
  // Both heights are rounded, so they can differ by a pixel on a page that fits.
  document.documentElement.scrollHeight > innerHeight + 1;

/** True if the page continues in the key's direction, as it does in a zoomed window. */
export function canScroll(key: string): boolean {
  const { scrollTop, scrollHeight, clientHeight } =
    document.activeElement?.closest('[data-scrolls]') ?? document.documentElement;
  return (key === 'PageUp' ? scrollTop : scrollHeight - clientHeight - scrollTop) > 1;
}
