import type { AppStore } from '../store/app-store.ts';
import type { StoryIndexTab } from '../store/navigation/screen.ts';

/**
 * Closes the current step, if any, and opens a tab of the story index. Only the workbench has the
 * index, so this also leaves the landing page.
 */
export function openStoryIndex(store: AppStore, page: StoryIndexTab): void {
  const { showPanel, setStoryPage } = store.getState();
  setStoryPage(page);
  showPanel('story');
}
