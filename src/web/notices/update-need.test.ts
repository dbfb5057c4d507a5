import { expect, it } from 'vitest';
import { packTour } from '../../scenario/tours/tour-link.ts';
import { updateNeedOf } from './update-need.ts';

const linkWith = (fields: object): string =>
  `#v1.j.${Buffer.from(JSON.stringify({ sc: 'quiet', seed: 1, ev: 10, ...fields })).toString('base64url')}`;
const tourOf = (link: string): string =>
  `#tour=${packTour({ title: '', moments: [{ link, caption: '' }] })}`;

const NEW_PRESET = linkWith({ sc: 'petabyte' });

it.each([
  ['a newer format', 'certain', '#v9.d.I0YNAA'],
  ['a newer tour format', 'certain', tourOf('#q=quorum').replace('tour=1', 'tour=2')],
  ['an unknown preset', 'possible', `https://example.org/${NEW_PRESET}&t=5ms`],
  ['an unknown setting', 'possible', linkWith({ cfg: { regions: 2 } })],
  ['an unknown value', 'possible', linkWith({ cfg: { placement: 'ring' } })],
  ['an unknown act', 'possible', linkWith({ iv: [[0, 0, 'clone']] })],
  ['an unknown question', 'possible', '#q=petabyte'],
  ['an unknown chapter', 'possible', '#ch=s99'],
  ['an unknown preset in a tour', 'possible', tourOf(NEW_PRESET)],
  ['a truncated run', null, NEW_PRESET.slice(0, 30)],
  ['a truncated tour', null, tourOf(NEW_PRESET).slice(0, 30)],
  ['a tour’s damaged answers', null, `${tourOf('#q=quorum')}&answers=x`],
  ['a practice problem’s bad answer', null, '#q=practice-vdl&seed=7&answer=x'],
])('with %s, the need for an update is %s', (_, need, link) => {
  expect(updateNeedOf(link)).toBe(need);
});
