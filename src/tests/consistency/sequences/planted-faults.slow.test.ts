/** The checks of values and verdicts rely on IDs and wording, so they could go blind unnoticed. */
import { expect, it, vi } from 'vitest';
import { createTimeline } from '../../../scenario/open.ts';
import { openAppDriver } from './app-driver.testkit.ts';
import { failOverOnOtherNodes, writeAndReadBack } from './compound-actions.testkit.ts';
import { Session } from './session.testkit.ts';
import { checkValues } from './value-checks.testkit.ts';
import { findFalseVerdicts } from './verdict-checks.testkit.ts';

async function openSession(): Promise<Session> {
  const driver = await openAppDriver(() => vi.dynamicImportSettled());
  return new Session(driver, await driver.read(), ({ kind, message }) =>
    expect.fail(`${kind}: ${message}`),
  );
}

const isAccepted = ({ screen }: Session, headline: string): boolean =>
  [...findFalseVerdicts({ ...screen, headline })].length === 0;

it('finds a wrong value in memory, on a wire, in a log, on a disk and in an opened node', async () => {
  const session = await openSession();
  for (const name of ['Step through a write', 'Next step', 'Next step', /^Look inside .*C2/])
    await session.press(name);
  const { screen } = session;
  const timeline = createTimeline(screen.run);
  timeline.seek(screen.position);
  const picture = screen.picture.map((item) =>
    item.kind === 'text' ? { ...item, text: 'wrong' } : item,
  );
  const found = [...checkValues({ ...screen, picture }, timeline.kernel, [])]
    .map(({ message }) => message)
    .join();
  for (const place of ['W.page', '.glyph', '.record-', 'A1.page', '.stored-row'])
    expect(found).toContain(place);
});

it.each([
  [0, 'was discarded', 'survived'],
  [4, 'survived', 'was lost'],
])('after a crash at step %i, accepts only that the write %s', async (step, right, wrong) => {
  const session = await openSession();
  await writeAndReadBack(session, ['plum', step]);
  expect(session.screen.headline).toContain(right);
  expect(isAccepted(session, session.screen.headline.replace(right, wrong))).toBe(false);
  expect(isAccepted(session, 'One commit is lost.')).toBe(false);
});

it.each([true, false])('finds the commit that 3 of 6 loses (stepped: %s)', async (isStepped) => {
  const session = await openSession();
  await session.perform('3 of 6', () => session.driver.selectQuorum('3 of 6'));
  await failOverOnOtherNodes(session, isStepped);
  expect(session.screen.headline).toMatch(/The commit was lost|One commit is lost/);
  expect(isAccepted(session, 'No commit was lost.')).toBe(false);
});
