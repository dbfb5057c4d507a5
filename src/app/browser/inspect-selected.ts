import type { AppStore } from '../store/app-store.ts';
import { panelNow } from '../store/settings.ts';

/** What is selected shows in its panel, unless somebody reads the story, which selects things to speak of them. */
export function inspectSelected(store: AppStore): void {
  store.subscribe((now, before) => {
    const { selection, isLanding, story, showPanel } = now;
    if (selection === null || selection === before.selection || isLanding) return;
    const reads = story !== null && panelNow(now) === 'story';
    if (!reads) showPanel('inspect');
  });
}
