import type { EntityKind, EntityRef } from '../../../app/store/app-store.ts';

/** Regions of the page in the order in which F6 visits them; not all are there at every size. */
const REGIONS = ['header', 'stage', 'telling', 'panel', 'playback'];

/** Moves focus to the next or the previous region that is there. */
export function focusAdjacentRegion(direction: 1 | -1): void {
  const regions = REGIONS.flatMap((id) => document.getElementById(id) ?? []);
  const currentIndex = regions.findIndex((region) => region.contains(document.activeElement));
  const start = currentIndex < 0 && direction === -1 ? 0 : currentIndex;
  const next = regions[(start + direction + regions.length) % regions.length];
  next?.focus();
}

/** A panel that has to come first is not waited for longer than that. */
const FOCUS_TIMEOUT_MS = 3_000;

/** Focus for what is there or about to come, in place of what goes: it must never fall on nothing. */
export function focusWhenMounted(id: string): void {
  const focus = (): boolean => {
    const element = document.getElementById(id);
    element?.focus();
    return element !== null;
  };
  if (focus()) return;
  const observer = new MutationObserver(() => focus() && observer.disconnect());
  observer.observe(document.body, { childList: true, subtree: true });
  setTimeout(() => observer.disconnect(), FOCUS_TIMEOUT_MS);
}

/** What has the focus may be about to go: then its region takes it. */
export function keepFocusInRegion(): void {
  const previous = document.activeElement;
  const region = previous?.closest<HTMLElement>(REGIONS.map((id) => `#${id}`).join());
  if (!previous || !region) return;
  const observer = new MutationObserver(() => {
    if (previous.isConnected) return;
    observer.disconnect();
    if (document.activeElement === document.body) region.focus({ preventScroll: true });
  });
  observer.observe(region, { childList: true, subtree: true });
  setTimeout(() => observer.disconnect(), FOCUS_TIMEOUT_MS);
}

const FOCUSABLE_KINDS: readonly EntityKind[] = [
  ...(['node', 'instance', 'zone', 'segment', 'client', 'service', 'group'] as const),
];

/** What of the cluster keyboard focus is on: the buttons over the drawing say what they stand for. */
export function focusedEntity(): EntityRef | null {
  const { activeElement } = document;
  if (!(activeElement instanceof HTMLElement)) return null;
  const { target, kind } = activeElement.dataset;
  const entityKind = FOCUSABLE_KINDS.find((each) => each === kind);
  return target !== undefined && entityKind ? { kind: entityKind, id: target } : null;
}
