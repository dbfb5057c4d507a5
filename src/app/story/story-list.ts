import type { AppStore } from '../store/app-store.ts';
import type { StoryIndexTab } from '../store/story.ts';
import type { StoryLoader } from './story-loader.ts';

/** Opens one of the story's lists, which the workbench has, where somebody may be reading a step. */
export function openStoryList(store: AppStore, story: StoryLoader, page: StoryIndexTab): void {
  story.close();
  const { showPanel, setLanding, setStoryPage } = store.getState();
  setLanding(false);
  showPanel('story');
  setStoryPage(page);
}
