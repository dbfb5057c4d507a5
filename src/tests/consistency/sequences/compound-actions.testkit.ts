/** Actions of several presses, which single random presses would rarely line up. */
import { STEP } from './checks.testkit.ts';
import { SUGGESTED_ACTION } from './driver.testkit.ts';
import type { Session } from './session.testkit.ts';

/** Longer than a failover or a chapter's step plays. */
const PLAYBACK_MS = 30_000;

const VICTIMS = [
  /^Kill [ABC]\d$/,
  /^Kill (the (old |new )?writer|.*[RW]\d)/,
  /^Kill Availability Zone/,
];

const play = (session: Session, ms = PLAYBACK_MS): Promise<void> =>
  session.perform(`let it play for up to ${ms} ms`, () => session.driver.wait(ms));

/** Alternates up to two steps with one kill, so that kills also land during a failover or a read. */
export async function killBetweenSteps(session: Session, choices: readonly number[]) {
  for (const choice of choices) {
    for (let k = 0; k < choice % 3; k++) await session.press(STEP);
    await session.press(VICTIMS[Math.floor(choice / 3) % 3]!, Math.floor(choice / 9));
  }
  await session.press(STEP);
}

export const DROP = /^Drop the (redo to|ack from) /;

/** Steps until messages are in flight, drops some, and then steps on or kills between the steps. */
export async function dropBetweenSteps(session: Session, choices: readonly number[]) {
  for (let k = 0; k < 3 && !session.offers(DROP); k++) await session.press(STEP);
  for (const choice of choices) {
    await session.press(DROP, choice);
    if (choice % 3 === 0) await session.press(STEP);
    if (choice % 7 === 0) await session.press(VICTIMS[choice % 2]!, choice);
  }
  await session.press(STEP);
}

export async function killWaitAndUndo(session: Session, choice: number): Promise<void> {
  await session.press('Play');
  await session.press(/^Kill /, choice);
  await play(session, 700);
  await session.press('Undo');
}

/** Plays some of a chapter's steps. */
export async function showChapterSteps(session: Session, extraSteps: number): Promise<void> {
  for (let k = 0; k <= 2 * extraSteps; k++) {
    await session.press(SUGGESTED_ACTION);
    await play(session);
  }
}

/** More than a request has, even with a failover. */
const MAX_STEPS = 10;

async function stepOn(session: Session, count = MAX_STEPS): Promise<void> {
  for (let k = 0; k < count; k++) await session.press('Next step');
}

const KILL_WRITER = /^Kill the writer|^Crash the writer$/;

/** Writes a word, kills the writer after `crashStep` steps unless that is null, and reads it back. */
export async function writeAndReadBack(
  session: Session,
  [word, crashStep]: readonly [string, number | null],
) {
  await session.perform(`type “${word}”`, () => session.driver.typeWord(word));
  await session.press('Step through a write');
  await stepOn(session, crashStep ?? 0);
  if (crashStep !== null) await session.press(KILL_WRITER);
  await stepOn(session);
  await session.press(/^Read (it back|without a crash)$/);
  await stepOn(session);
}

/** Writes on half of the nodes, and fails over on the other half. A quorum of three loses the write. */
export async function failOverOnOtherNodes(session: Session, isStepped: boolean): Promise<void> {
  const { driver } = session;
  // One action, because the checks after each replay the whole run in a new tab.
  const pressAll = (verb: string, ids: readonly string[]) =>
    session.perform(`${verb.toLowerCase()} ${ids.join(', ')}`, async () => {
      for (const name of ids.map((id) => `${verb} ${id}`))
        if ((await driver.read()).controls.includes(name)) await driver.press(name);
    });
  const goOn = (ms: number) => (isStepped ? stepOn(session) : play(session, ms));
  const [stale, holders] = [
    ['A1', 'A2', 'B1'],
    ['B2', 'C1', 'C2'],
  ];
  await pressAll('Kill', stale);
  await session.press(isStepped ? 'Step through a write' : 'Play');
  await goOn(8_000);
  await pressAll('Kill', holders);
  await pressAll('Restart', stale);
  await goOn(15_000);
  await session.press(KILL_WRITER);
  await goOn(PLAYBACK_MS);
  await pressAll('Restart', holders);
  await goOn(PLAYBACK_MS);
  await session.press('Read it back');
  await stepOn(session);
}

export const ADD_REPLICA = /^Add a replica/;

/** Adds replicas in quick clicks, watches them open, kills an instance or not, and steps through a read. */
export async function addReplicasAndRead(
  session: Session,
  [count, waitMs, victim]: readonly [number, number, number | null],
): Promise<void> {
  const { driver } = session;
  await session.perform(`add ${count} replicas`, async () => {
    for (let k = 0; k < count; k++) {
      const name = (await driver.read()).controls.find((each) => ADD_REPLICA.test(each));
      if (name) await driver.press(name);
    }
  });
  await session.press('Play');
  await play(session, waitMs);
  if (victim !== null) await session.press(VICTIMS[1]!, victim);
  await session.press('Step through a read');
  await stepOn(session);
}

/** Plays the whole of a failover or a catch-up. */
export async function killAndWatch(session: Session, choice: number): Promise<void> {
  await session.press('Play');
  await session.press(VICTIMS[choice % 3]!, Math.floor(choice / 3));
  await play(session);
  await session.press(/^Restart /, choice);
  await play(session, 15_000);
}
