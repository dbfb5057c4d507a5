/** Release 1.2 made these links with the word “zebra”: one at each screen of the story, and one after a drag. */
import { expect, it } from 'vitest';
import { openLesson } from '../../app/lessons/lesson.testkit.ts';
import { expectSandboxWithOffer } from '../../app/questions/released/links.testkit.ts';
import { loadDetails } from '../../app/sandbox/details/load-details.ts';
import { restoreScreenName } from '../../lessons/released/restore.ts';
import { openStory } from '../../web/questions/story/story.testkit.ts';
import SCREENS from './links-1.2.json' with { type: 'json' };

it.each(SCREENS.filter(({ lesson }) => lesson === 'row'))(
  'link %# to part 3’s former cluster keeps its run and word in the sandbox',
  async ({ link, hash }) => {
    const lesson = await openLesson(link);
    expect(lesson.app.playing.word.getState()).toBe('zebra');
    await expectSandboxWithOffer(lesson, hash, 'row');
  },
);

it.each(SCREENS.filter(({ lesson }) => lesson !== 'row'))(
  'link %# keeps its run and word, and opens at $caption',
  async (screen) => {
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
  },
);
