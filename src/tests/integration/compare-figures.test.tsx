import { act } from '@testing-library/react';
import { expect, it } from 'vitest';
import { createHomeRun } from '../../scenario/home-run.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { currentPage, renderPage, runFramesUntil } from '../kit/render.testkit.tsx';

const shows = (text: string) => (): boolean => document.body.textContent.includes(text);

it('counts no commits at a moment before those that Compare has kept', async () => {
  const link = { run: createHomeRun(), at: endOfInstant(seconds(45)), play: false, title: '' };
  await renderPage({ hash: encodeLink({ ...link, ui: { view: 'compare' } }) });
  await runFramesUntil(shows('Both columns cover the time since'));
  act(() => currentPage().player.seek(endOfInstant(seconds(1))));
  await runFramesUntil(shows('Only the run’s latest commits are kept'));
  expect(document.body.textContent).toContain('Recent commits––');
});
