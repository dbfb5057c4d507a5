import type { EntityKind, EntityRef } from '../../../app/store/app-store.ts';

/** Regions of the page in the order in which F6 visits them; not all are there at every size. */
const REGIONS = ['header', 'stage', 'telling', 'panel', 'playback'];

/** Moves focus to the next or the previous region that is there. */
export function focusRegion(direction: 1 | -1): void {
  const regions = REGIONS.flatMap((id) => document.getElementById(id) ?? []);
  const now = regions.findIndex((region) => region.contains(document.activeElement));
  const start = now < 0 && direction === -1 ? 0 : now;
  const next = regions[(start + direction + regions.length) % regions.length];
  next?.focus();
}

/** A panel that has to come first is not waited for longer than that. */
const FOCUS_TIMEOUT_MS = 3_000;

/** Focus for what is there or about to come, in place of what goes: it must never fall on nothing. */
export function focusWhenMounted(id: string): void {
  const focus = (): boolean => {
    const found = document.getElementById(id);
    found?.focus();
    return found !== null;
  };
  if (focus()) return;
  const coming = new MutationObserver(() => focus() && coming.disconnect());
  coming.observe(document.body, { childList: true, subtree: true });
  setTimeout(() => coming.disconnect(), FOCUS_TIMEOUT_MS);
}

/** What has the focus may be about to go: then its region takes it. */
export function keepFocusInRegion(): void {
  const was = document.activeElement;
  const region = was?.closest<HTMLElement>(REGIONS.map((id) => `#${id}`).join());
  if (!was || !region) return;
  const going = new MutationObserver(() => {
    if (was.isConnected) return;
    going.disconnect();
    if (document.activeElement === document.body) region.focus({ preventScroll: true });
  });
  going.observe(region, { childList: true, subtree: true });
  setTimeout(() => going.disconnect(), FOCUS_TIMEOUT_MS);
}

const KINDS: readonly EntityKind[] = [
  ...(['node', 'instance', 'zone', 'segment', 'client', 'service', 'group'] as const),
];

/** What of the cluster keyboard focus is on: the buttons over the drawing say what they stand for. */
export function focused(): EntityRef | null {
  const { activeElement } = document;
  if (!(activeElement instanceof HTMLElement)) return null;
  const { target, kind } = activeElement.dataset;
  const entityKind = KINDS.find((each) => each === kind);
  return target !== undefined && entityKind ? { kind: entityKind, id: target } : null;
}
