import { expect, it } from 'vitest';
import { openLesson } from './lesson.testkit.ts';

it.each(['s04.scrub', 's09.two-each', 'repair', 'growth', 'page', 'reader'] as const)(
  'takes the same step in %s if the press comes while a slow computer is still opening it',
  async (name) => {
    const [patient, hasty] = [await openLesson('#q=own'), await openLesson('#q=own')];
    await patient.press(() => patient.app.questions.open(name));
    await patient.move(1);

    const question = await hasty.app.questions.load(name);
    hasty.frames.costMs = 9;
    void hasty.app.questions.start(name, question ?? null, true);
    if (name === 's04.scrub') expect(hasty.app.player.state()).toBe('seeking');
    await hasty.move(1);
    await hasty.press(() => {});

    expect(hasty.caption().id).toBe(patient.caption().id);
    expect(hasty.app.player.hash()).toBe(patient.app.player.hash());
  },
);
