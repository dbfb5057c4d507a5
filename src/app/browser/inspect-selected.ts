import type { AppStore } from '../store/app-store.ts';
import { activePanel } from '../store/settings.ts';

/** What is selected shows in its panel, unless somebody reads the story, which selects things to speak of them. */
export function openInspectorOnSelect(store: AppStore): void {
  store.subscribe((state, previous) => {
    const { selection, isLanding, story, showPanel } = state;
    if (selection === null || selection === previous.selection || isLanding) return;
    const isReadingStory = story !== null && activePanel(state) === 'story';
    if (!isReadingStory) showPanel('inspect');
  });
}
