import type { AppStore } from '../store/app-store.ts';
import { activePanel } from '../store/settings.ts';

/**
 * Opens the Inspect panel when the selection changes. The Story panel is not replaced, because the
 * story itself selects the items it describes.
 */
export function openInspectorOnSelect(store: AppStore): void {
  store.subscribe((state, previous) => {
    const { selection, isLanding, story, showPanel } = state;
    if (selection === null || selection === previous.selection || isLanding) return;
    const isReadingStory = story !== null && activePanel(state) === 'story';
    if (!isReadingStory) showPanel('inspect');
  });
}
