import type { AppStore } from '../store/app-store.ts';
import type { StoryIndexTab } from '../store/story.ts';
import type { StoryLoader } from './story-loader.ts';

/**
 * Closes the current step, if any, and opens a tab of the story index. Only the workbench has the
 * index, so this also leaves the landing page.
 */
export function openStoryIndex(store: AppStore, story: StoryLoader, page: StoryIndexTab): void {
  story.close();
  const { showPanel, setLanding, setStoryPage } = store.getState();
  setLanding(false);
  showPanel('story');
  setStoryPage(page);
}
