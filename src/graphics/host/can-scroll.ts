/** True if the page continues in the key's direction, as it does in a zoomed window. */
export function canScroll(key: string): boolean {
  const { scrollTop, scrollHeight, clientHeight } =
    document.activeElement?.closest('[data-scrolls]') ?? document.documentElement;
  return (key === 'PageUp' ? scrollTop : scrollHeight - clientHeight - scrollTop) > 1;
}
