import { expect, it } from 'vitest';
import { DEFAULT_LINK } from '../../scenario/links/link.ts';
import { type RunScreen, WORKBENCH_SCREEN } from '../store/navigation/screen.ts';
import { formatRoute } from './route.ts';
import { previewLink } from './screen-keys.ts';

it.each<RunScreen>([
  { kind: 'first', lesson: 'your-write' },
  { kind: 'question', lesson: 'three' },
  { kind: 'drill', lesson: 'drill' },
  { kind: 'workbench', view: 'metrics' },
  { kind: 'puzzle', view: 'log', lesson: 's15.any' },
])('predicts the screen of a link to %j, also after a mail program escaped it', (screen) => {
  const fragment = formatRoute({ ...DEFAULT_LINK, kind: 'run', screen, step: null });
  for (const text of [fragment, encodeURIComponent(fragment)])
    expect(previewLink(`https://example.org/${text}`)).toMatchObject({ screen, hasRun: true });
});

it.each([
  ['#q=3', { kind: 'question', lesson: 'page' }],
  ['#q=read-only&present', { kind: 'incident', lesson: 'read-only' }],
  ['#ch=s05', { kind: 'chapter' }],
])('predicts the screen of %s', (url, screen) => {
  expect(previewLink(url)).toMatchObject({ screen, hasRun: false });
});

it.each(['', '#top', '#v1.d.g6op', '#v9.d.abcd', '#v1.j.bnVsbA', '#v1.j.eyJ1aSI6N30'])(
  'predicts the workbench for "%s", which names no screen',
  (url) => expect(previewLink(url).screen).toEqual(WORKBENCH_SCREEN),
);
