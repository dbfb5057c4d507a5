import { expect, it } from 'vitest';
import { openLesson } from '../../../app/lessons/lesson.testkit.ts';
import { findRunMismatches } from './run-checks.testkit.ts';

/** The first six checkboxes choose the nodes that get the write, and the others those that reply. */
it.each([
  [[], 'choose-4 committed found kept choose-3 committed missed lost'],
  [[0, 1], 'choose-4 uncommitted choose-4'],
  [[10, 11], 'choose-4 committed undecided found kept'],
])(
  'with the checkboxes %j, each caption of losing a write matches the run',
  async (checked, ids) => {
    const { app, move, caption } = await openLesson('#q=lose');
    for (const checkbox of checked) app.questions.setSlider(checkbox, 1);
    for (const id of ids.split(' ')) {
      expect(caption().id).toBe(`lose.${id}`);
      expect.soft(findRunMismatches(caption().claim!, app.questions.moment()), id).toEqual([]);
      await move(1);
    }
  },
);
