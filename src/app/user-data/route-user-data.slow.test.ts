import { expect, it } from 'vitest';
import { openLesson } from '../lessons/lesson.testkit.ts';
import { listScreenUserData, listTourUserData } from './route-user-data.ts';

it.each([
  ['#q=own', []],
  ['#q=terabyte', []],
  ['#q=history-list', []],
  ['#q=practice-vdl&seed=jane', ['the seed “jane”']],
  ['#q=log&example=two-groups&ask=vdl&answer=none', ['your log', 'your answer']],
])('lists what %s holds of the user’s', async (link, userData) => {
  const { app } = await openLesson(link);
  expect(listScreenUserData(app)).toEqual(userData);
});

it('lists a tour’s title and captions, and what its moments hold', () => {
  const moments = [
    { link: '#q=practice-vdl&seed=jane', caption: 'Try it' },
    { link: '#q=home', caption: '' },
  ];
  expect(listTourUserData({ title: 'Week 1', moments })).toEqual([
    'the seed “jane”',
    'the tour’s title',
    '1 caption',
  ]);
});
