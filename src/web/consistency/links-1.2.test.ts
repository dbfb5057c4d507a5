/** Release 1.2 made these links with the word “zebra”: one at each screen of the story, and one after a drag. */
import { expect, it } from 'vitest';
import { restoreScreenName } from '../../lessons/released/restore.ts';
import { openStory } from '../questions/story/story.testkit.ts';
import { loadDetails } from '../sandbox/details/load-details.ts';
import SCREENS from './links-1.2.json' with { type: 'json' };

it.each(SCREENS)('link %# keeps its run and word, and opens at $caption', async (screen) => {
  await loadDetails();
  const { app, press, caption } = await openStory();
  app.links.open(screen.link);
  await app.links.settled();
  await press(() => {});
  expect(app.store.getState().lesson).toBe(restoreScreenName(screen.lesson));
  expect(app.player.hash()).toBe(screen.hash);
  expect(caption().id).toBe(screen.caption);
  const word = app.questions.question ? app.questions.moment().word : app.playing.word.getState();
  expect(word).toBe('zebra');
});
