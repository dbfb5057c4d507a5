/** Shrunk sequences that once failed. They are spelled out, because new commands change every seed. */
import { expect, it, vi } from 'vitest';
import { openAppDriver } from './app-driver.testkit.ts';
import { stepAndReturn, stepToOutcome } from './commands.testkit.ts';
import { addReplicasAndRead } from './compound-actions.testkit.ts';
import { type Fault, SEARCH_PREFIX, SUGGESTED_ACTION } from './driver.testkit.ts';
import { Session } from './session.testkit.ts';
import { followOwnTour } from './tour-actions.testkit.ts';

/** The name of a control to press, or any other action. */
type Action = string | ((session: Session) => Promise<void>);

const open =
  (fragment: string): Action =>
  (session) =>
    session.perform(fragment, () => session.driver.follow(fragment));

const play =
  (ms: number): Action =>
  (session) =>
    session.perform('play', () => session.driver.wait(ms));
const quorum =
  (rule: string): Action =>
  (session) =>
    session.perform(rule, () => session.driver.selectQuorum(rule));
const back: Action = (session) => session.traverse(-1);
const [START, NEXT] = ['Step through a write', 'Next step'];

const SEQUENCES: Readonly<Record<string, readonly Action[]>> = {
  'a link keeps a kill after a scripted act of the same instant': [open('#q=three'), 'Kill A1'],
  'a tour can hold a problem, its verdict and its solution': [
    open('#q=practice-vdl&seed=7'),
    'Answer: 1529',
    'Show me',
    'Try another',
    (session) => followOwnTour(session, 4),
    'Show me',
    back,
  ],
  'a writer that counts copies shows no count of SCLs': [START, `${SEARCH_PREFIX}figure-3-counted`],
  'a write that is durable by its copies shows no short count': [
    START,
    `${SEARCH_PREFIX}figure-3-counted`,
    START,
    NEXT,
    NEXT,
    NEXT,
  ],
  'Back returns to the step before a change of quorum': [START, quorum('3 of 6'), back],
  'a dead writer’s error is not drawn as a commit': [play(300), 'Kill the writer', START],
  'the workbench does not draw an error as a commit': [
    'All tools',
    'Kill A1',
    'Kill B1',
    'Kill C1',
    'Kill Writer',
    play(700),
  ],
  'a stuck write comments on another kill': [
    START,
    'Kill Availability Zone A',
    NEXT,
    NEXT,
    NEXT,
    'Kill R1',
    'Kill B1',
  ],
  'undoing a kill from a later step ends on a step': [
    START,
    NEXT,
    'Kill the writer',
    NEXT,
    'Undo',
    stepAndReturn,
  ],
  'the headline counts the acks of the group that a chapter shows': [
    open('#ch=s04.coalesce'),
    SUGGESTED_ACTION,
    play(30_000),
  ],
  'a replica’s death does not make a stalled write continue': [
    START,
    'Kill A1',
    'Kill B1',
    'Kill C1',
    'Kill R1',
  ],
  'an instance cannot start in a zone that is down': [
    START,
    'Kill R1',
    'Kill the writer',
    NEXT,
    'Kill Availability Zone A',
    SUGGESTED_ACTION,
    stepToOutcome,
  ],
  'a step ends where the failover gets blocked': [
    START,
    'Kill the writer',
    ...Array<Action>(4).fill(NEXT),
    'Kill Availability Zone B',
    NEXT,
    SUGGESTED_ACTION,
    stepToOutcome,
  ],
  'a dead node that missed the write is not up to date': [
    'Kill B1',
    START,
    ...Array<Action>(4).fill(NEXT),
    'Read without a crash',
  ],
  'records that have all landed are not in flight': [
    'Kill A1',
    'Kill B1',
    'Kill C1',
    START,
    stepToOutcome,
    'Kill the writer',
  ],
  'a new writer that dies keeps the epoch that it claimed': [
    START,
    'Kill the writer',
    NEXT,
    'Kill R1',
  ],
  'a write stays lost through a second recovery': [
    START,
    'Kill the writer',
    ...Array<Action>(3).fill(NEXT),
    'Kill R1',
    ...Array<Action>(3).fill(NEXT),
  ],
  'Back returns to the moment before a drop': [play(700), 'Pause', 'Drop the redo to A1', back],
  'a writer’s kill can be undone while a committed write awaits gossip': [
    quorum('3 of 6'),
    play(300),
    START,
    ...['Drop the redo to A1', 'Kill A1', 'Drop the ack from C1', 'Kill the writer'].flatMap(
      (fault) => [NEXT, fault],
    ),
    'Undo',
  ],
  'a second kill of the writer can be undone': [
    START,
    stepToOutcome,
    'Kill the writer',
    'Restart the writer',
    NEXT,
    'Kill the writer',
    'Undo',
  ],
  'Undo returns to the moment of the kill': ['Kill the writer', play(10_000), 'Undo'],
  'a read finds a replica among 15, after a kill': [
    (session) => addReplicasAndRead(session, [14, 9_000, 1]),
  ],
  'a demonstration stays at its point': [`${SEARCH_PREFIX}complete-not-durable`],
};

it.each(Object.entries(SEQUENCES))('%s', async (_, actions) => {
  const faults: Fault[] = [];
  const driver = await openAppDriver(() => vi.dynamicImportSettled());
  const session = new Session(driver, await driver.read(), (fault) => faults.push(fault));
  for (const action of actions) {
    const count = session.actions.length;
    await (typeof action === 'string' ? session.press(action) : action(session));
    expect(session.actions.length, `${action} was not possible`).toBeGreaterThan(count);
  }
  expect(faults).toEqual([]);
});
