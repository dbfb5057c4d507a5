import { expect, it } from 'vitest';
import { DEFAULT_LINK, encodeLink } from '../../scenario/links/link.ts';
import { formatRoute, parseRoute } from './route.ts';

it.each(['#q=writer', '#q=writer&present', '#ch=s05.count', '#ch=s05', '#v1.z.broken'])(
  'formats %s as it was parsed',
  (fragment) => {
    expect(formatRoute(parseRoute(`https://a.example/${fragment}`)!)).toBe(fragment);
  },
);

it.each([
  ['#q=writer&hall', '#q=writer&present'],
  ['#ch=s05&HALL', '#ch=s05&present'],
  ...[{ q: 'three' }, { view: 'compare' }].map((ui) => [
    encodeLink({ ...DEFAULT_LINK, ui: { ...ui, hall: true } }),
    encodeLink({ ...DEFAULT_LINK, ui: { ...ui, present: true } }),
  ]),
])('presents the released link %s', (released, current) => {
  expect(parseRoute(released)).toEqual(parseRoute(current));
});

it.each([
  [{ view: 'compare' }, ''],
  [{ q: 'three' }, '&simple=1'],
])('presents a run with %j if `&present` follows its link', (ui, suffix) => {
  const link = encodeLink({ ...DEFAULT_LINK, ui }) + suffix;
  expect(parseRoute(`${link}&present`)).toMatchObject({ ui: { present: true } });
  expect(parseRoute(link)).not.toHaveProperty('ui.present');
});

it.each(['#v1.z.abc&ch=s05.count', '#ch=<b>', '#q=17'])('rejects %s', (fragment) => {
  expect(parseRoute(fragment)?.kind).toBe('invalid');
});

it.each([
  [{}, '', { kind: 'workbench', view: 'cluster' }],
  [{ view: 'log' }, '&simple=1', { kind: 'first' }],
  [{ q: 'three' }, '&simple=1', { kind: 'question', lesson: 'three' }],
  [{ q: 'drill' }, '', { kind: 'drill' }],
  [{ ch: 's05.count', q: 'three' }, '&simple=1', { kind: 'chapter', lesson: 's05.count' }],
  [{ ch: 's05.count', view: 'log' }, '', { kind: 'chapter', view: 'log' }],
])('opens the screen of a released link with %j%s', (ui, suffix, screen) => {
  expect(parseRoute(encodeLink({ ...DEFAULT_LINK, ui }) + suffix)).toMatchObject({ screen });
});
