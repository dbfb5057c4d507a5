import { act, screen, within } from '@testing-library/react';
import { expect, it, onTestFinished, vi } from 'vitest';
import { mirroredRunOf } from '../../app/compare/mysql-run.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { currentPage, renderPage, runFramesUntil } from '../kit/render.testkit.tsx';

const shows = (text: string) => (): boolean => document.body.textContent.includes(text);

it('counts no commits at a moment before those that Compare has kept', async () => {
  const link = { run: createHomeRun(), at: endOfInstant(seconds(45)), play: false, title: '' };
  await renderPage({ hash: encodeLink({ ...link, ui: { view: 'compare' } }) });
  await runFramesUntil(shows('Both columns cover the time since'));
  act(() => currentPage().director.seek(endOfInstant(seconds(1))));
  await runFramesUntil(shows('Only the run’s latest commits are kept'));
  expect(document.body.textContent).toContain('Recent commits––');
});

function readCommitCounts(): number[] {
  const row = screen.getByRole('rowheader', { name: /^(Recent c|C)ommits$/ }).closest('tr')!;
  return within(row)
    .getAllByRole('cell')
    .map(({ textContent }) => Number(textContent));
}

it('counts both systems over the same period while MySQL catches up', async () => {
  const link = { run: createHomeRun(), at: endOfInstant(seconds(1)), play: false, title: '' };
  await renderPage({ hash: encodeLink({ ...link, ui: { view: 'compare' } }) });
  await runFramesUntil(shows('Median latency'));
  // MySQL is not simulated in a hidden page, so it stays behind for as long as the test needs.
  const visibility = vi.spyOn(document, 'visibilityState', 'get').mockReturnValue('hidden');
  onTestFinished(() => visibility.mockRestore());
  const before = readCommitCounts();
  const page = currentPage();
  act(() => page.director.seek(endOfInstant(seconds(5))));
  await runFramesUntil(() => page.player.state() === 'paused');
  expect(mirroredRunOf(page).timeUs).toBe(seconds(1));
  expect(readCommitCounts()).toEqual(before);
  expect(document.body.textContent).toMatch(/Both columns end at 1\.0+\ss/);

  // Aurora's history then starts after MySQL's has ended.
  act(() => page.director.seek(endOfInstant(seconds(45))));
  await runFramesUntil(shows('The figures return once'));
  expect(document.body.textContent).toContain('Recent commits––');

  visibility.mockRestore();
  act(() => void document.dispatchEvent(new Event('visibilitychange')));
  await runFramesUntil(
    () => !/Both columns end at|The figures return/.test(document.body.textContent),
  );
  const [aurora, mysql] = readCommitCounts();
  expect(aurora).toBeGreaterThan(4 * before[0]!);
  expect(Math.abs(mysql! - aurora!)).toBeLessThanOrEqual(1);
});
