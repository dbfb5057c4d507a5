import type { EntityKind, EntityRef } from '../../app/store/app-store.ts';
import { focusRegion } from './focus-region.ts';

/**
 * The IDs of the page's regions, in the order that F6 visits them. Some are absent at certain
 * screen sizes.
 */
const REGIONS = ['header', 'stage', 'caption', 'panel', 'playback', 'tour'];

/** Moves focus to the next or previous region that is present. */
export function focusAdjacentRegion(direction: 1 | -1): void {
  const regions = REGIONS.flatMap(
    (id) => document.querySelector<HTMLElement>(`#${id}:not([hidden])`) ?? [],
  );
  // The caption lies within the stage.
  const currentIndex = regions.findLastIndex((region) => region.contains(document.activeElement));
  const start = currentIndex < 0 && direction === -1 ? 0 : currentIndex;
  const next = regions[(start + direction + regions.length) % regions.length];
  focusRegion(next);
}

/** How long to wait for an element to mount or unmount before giving up on moving focus. */
const FOCUS_TIMEOUT_MS = 3_000;

function watchUntil(root: Node, isDone: () => boolean): void {
  const observer = new MutationObserver(() => isDone() && observer.disconnect());
  observer.observe(root, { childList: true, subtree: true });
  setTimeout(() => observer.disconnect(), FOCUS_TIMEOUT_MS);
}

/**
 * Focuses the element with this ID, waiting for it to mount if necessary. Use it when the focused
 * element is being replaced, so that focus is not lost.
 */
export function focusWhenMounted(id: string): void {
  const focus = (): boolean => {
    const element = document.getElementById(id);
    element?.focus();
    return element !== null;
  };
  if (!focus()) watchUntil(document.body, focus);
}

/**
 * Call before a change that may remove the focused element. If the element is removed, focus moves
 * to its region.
 */
export function keepFocusInRegion(): void {
  const previous = document.activeElement;
  const region = previous?.closest<HTMLElement>(REGIONS.map((id) => `#${id}`).join());
  if (!previous || !region) return;
  watchUntil(region, () => {
    if (previous.isConnected) return false;
    if (document.activeElement === document.body) focusRegion(region, { preventScroll: true });
    return true;
  });
}

const FOCUSABLE_KINDS: readonly EntityKind[] = [
  ...(['node', 'instance', 'zone', 'segment', 'client', 'service', 'group'] as const),
];

/**
 * Returns the entity that has keyboard focus, read from the data attributes of the buttons that
 * overlay the diagram.
 */
export function focusedEntity(): EntityRef | null {
  const { activeElement } = document;
  if (!(activeElement instanceof HTMLElement)) return null;
  const { menuOf, menuKind, target = menuOf, kind = menuKind } = activeElement.dataset;
  const entityKind = FOCUSABLE_KINDS.find((each) => each === kind);
  return target !== undefined && entityKind ? { kind: entityKind, id: target } : null;
}
