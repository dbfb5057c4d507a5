/** Shrunk sequences that once failed. They are spelled out, because new commands change every seed. */
import { expect, it, vi } from 'vitest';
import { openAppDriver } from './app-driver.testkit.ts';
import type { Fault } from './driver.testkit.ts';
import { Session } from './session.testkit.ts';

/** The name of a control to press, or any other action. */
type Action = string | ((session: Session) => Promise<void>);

const open =
  (fragment: string): Action =>
  (session) =>
    session.perform(fragment, () => session.driver.follow(fragment));

const SEQUENCES: Readonly<Record<string, readonly Action[]>> = {
  'a link keeps a kill after a scripted act of the same instant': [open('#q=three'), 'Kill A1'],
};

it.each(Object.entries(SEQUENCES))('%s', async (_, actions) => {
  const faults: Fault[] = [];
  const driver = await openAppDriver(() => vi.dynamicImportSettled());
  const session = new Session(driver, await driver.read(), (fault) => faults.push(fault));
  for (const action of actions)
    await (typeof action === 'string' ? session.press(action) : action(session));
  expect(session.actions).toHaveLength(actions.length);
  expect(faults).toEqual([]);
});
