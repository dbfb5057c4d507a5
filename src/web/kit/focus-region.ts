/** Focuses a region of the page. Without `subgrid` the stage has no box, so its picture stands in. */
export function focusRegion(region: HTMLElement | null | undefined, options?: FocusOptions): void {
  region?.focus(options);
  if (!region || document.activeElement === region) return;
  const picture = region.querySelector<HTMLElement>('[data-frame=picture]');
  if (picture) Object.assign(picture, { tabIndex: -1 }).focus(options);
}
