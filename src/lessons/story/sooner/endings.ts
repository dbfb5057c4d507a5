/** Finds every ending of the write, by simulating a crash at each of its events and reading the row. */

import { valueInReply } from '../../../analysis/requests/row/row-read.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { type Micros, millis, seconds } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { diagnose } from '../../../status/cluster/diagnose.ts';
import { joinSentences } from '../../captions/cluster/caption-parts.ts';
import { holdUpCaption } from '../../captions/cluster/condition-caption.ts';
import { readWordAct } from '../word-requests.ts';
import { actAt } from '../word-run.ts';
import { type Baseline, runWithFaults } from './crash-run.ts';

/** A failover takes about 18 simulated seconds. After each such wait, a trial asks whether more would help. */
const CHECK_EVERY_US = seconds(24);
/** Long enough to create a new instance twice over. A trial that gets this far has no verdict. */
export const MAX_TRIAL_US = seconds(300);
/** Longer than the write, so that a crash just before the next event can use the same SELECT. */
const READ_DELAY_US = millis(2);
const EVENTS_PER_SLICE = 64;

export interface Ending {
  /** True if the client received the answer that its UPDATE has committed. */
  readonly isConfirmed: boolean;
  /** What a SELECT returns after the failover, or null if it gets no row. */
  readonly value: string | null;
}

/** The ending of every crash from `fromUs` until the next trial. */
export interface Trial extends Ending {
  readonly fromUs: Micros;
  /** Null if the database did not reopen. */
  readonly read: Intervention | null;
  /** Set if no wait can reopen the database, and says why. */
  readonly obstacle?: string;
}

export const isConfirmation = ({ envelope, accepted }: AuroraEvent): boolean =>
  accepted &&
  envelope.type === 'REPLY' &&
  envelope.message.session === FIRST_CONSOLE_SESSION &&
  envelope.message.commit !== null;

/** Returns a function that takes each event, and says why the database is closed once waiting cannot help. */
function watchForObstacle(world: World) {
  let lacksSpare = false;
  let checkUs = CHECK_EVERY_US;
  return ({ notes, timeUs }: AuroraEvent): string | null => {
    lacksSpare ||= notes.some(({ type }) => type === 'no-host');
    if (timeUs < checkUs) return null;
    checkUs += CHECK_EVERY_US;
    const view = buildClusterView(world);
    const diagnosis = diagnose(view, world.network);
    if (diagnosis.writes !== 'wait' || diagnosis.remedy.isAutomatic) return null;
    const needsSpare = lacksSpare && findCondition(diagnosis, 'no-quorum')?.count.hasReadQuorum;
    return joinSentences(
      holdUpCaption({ view, diagnosis })?.headline,
      needsSpare && 'This cluster has no spare node.',
    );
  };
}

function* simulateEnding(run: Run): Generator<void, Omit<Trial, 'fromUs'>, void> {
  const world = createWorld(run);
  let isConfirmed = false;
  let read: Intervention | null = null;
  const obstacleAfter = watchForObstacle(world);
  for (const event of world.runUntil(MAX_TRIAL_US)) {
    const { envelope, notes, timeUs, count } = event;
    isConfirmed ||= isConfirmation(event);
    const opened = notes.find((note) => note.type === 'volume-opened');
    if (opened && !read) {
      read = actAt(timeUs + READ_DELAY_US, readWordAct(opened.instance));
      world.reschedule([...run.interventions, read]);
    }
    const value = read && envelope.type === 'REPLY' && valueInReply(envelope.message);
    if (value) return { isConfirmed, value, read };
    if (count % EVENTS_PER_SLICE === 0) yield;
    const obstacle = !read && obstacleAfter(event);
    if (obstacle) return { isConfirmed, value: null, read, obstacle };
  }
  return { isConfirmed, value: null, read };
}

/** Simulates a crash at each of `instantsUs` that is not `known` yet, and adds it there. */
export function* simulateTrials(
  baseline: Baseline,
  faults: readonly Act[],
  instantsUs = baseline.instantsUs,
  known = new Map<Micros, Trial>(),
): Generator<void, readonly Trial[], void> {
  for (const fromUs of instantsUs.filter((each) => !known.has(each))) {
    const ending = yield* simulateEnding(runWithFaults(baseline, faults, fromUs));
    known.set(fromUs, { fromUs, ...ending });
  }
  return instantsUs.flatMap((each) => known.get(each) ?? []);
}

/** Returns the first trial of each stretch of equal endings. */
export const stretchesOf = (trials: readonly Trial[]): readonly Trial[] =>
  trials.filter(
    ({ value, isConfirmed }, i) =>
      value !== trials[i - 1]?.value || isConfirmed !== trials[i - 1]?.isConfirmed,
  );
