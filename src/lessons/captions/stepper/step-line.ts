/** Selects the line that stands from a step until the request's next one. */

import { mainStep, responsibleInstance } from '../../../analysis/requests/write/write-lifecycle.ts';
import { awaitsGossip } from '../../../analysis/requests/write/write-outcome.ts';
import { hasLostWriter } from '../../../analysis/writes/write-progress.ts';
import { hostOf } from '../../../status/components/groups.ts';
import { findRestartingTarget } from '../../../status/components/nodes.ts';
import type { ActionLine } from '../../../text/caption.ts';
import {
  AWAITING_ACKS,
  AWAITING_GAP,
  AWAITING_WRITER,
  answeringFromCache,
  applyingRedo,
  awaitingOutcome,
  awaitingPage,
  awaitingResult,
  findingLogEnd,
  pageTravels,
  REDO_TRAVELS,
  REPLY_TRAVELS,
  recordingLogEnd,
  restartingAsWriter,
} from '../library/lines.ts';
import { hasNoWriter } from './obstacles.ts';
import {
  instanceOf,
  isRepeatedHit,
  keywordOf,
  type ReadMoment,
  type WriteMoment,
} from './step-moment.ts';
import { readBackAct } from './word-acts.ts';

/** Returns null if nothing moves before the next step. */
export function writeLine(moment: WriteMoment): ActionLine | null {
  const { request: write } = moment;
  const [kind, writer] = [mainStep(write), responsibleInstance(write)];
  const general = awaitingOutcome(writer, keywordOf(moment));
  const target = findRestartingTarget(moment.view);
  if (kind === 'restart' && target) return restartingAsWriter(target.id);
  if (!write.isAccepted) return general;
  if (kind === 'failover') return findingLogEnd(writer, writer === write.instance);
  if (kind === 'recovery') return recordingLogEnd(writer);
  if (hasLostWriter(write)) return hasNoWriter(moment) ? AWAITING_WRITER : general;
  // A write that can be read back has changed its only row, so it fetches no more pages.
  const isRunning = write.commitLsn === null && !(kind === 'asked' && readBackAct(write, writer));
  return isRunning ? general : commitLine(moment);
}

function commitLine({ request: write, group }: WriteMoment): ActionLine | null {
  const kind = mainStep(write);
  if (kind === 'asked') return null;
  if (awaitsGossip(write)) return AWAITING_GAP;
  if (write.isConfirmed) return REPLY_TRAVELS;
  return kind === 'sent' && !write.losses && group.writesOk ? REDO_TRAVELS : AWAITING_ACKS;
}

export function readLine(moment: ReadMoment): ActionLine {
  const { page, steps } = moment.request;
  const [kind, instance] = [steps.at(-1)?.kind, instanceOf(moment)];
  if (isRepeatedHit(moment)) return answeringFromCache(instance);
  if (!page || kind === 'returned') return awaitingResult(instance);
  const node = hostOf(moment.group, page.shown.segment);
  if (kind === 'built') return pageTravels(instance, node);
  return kind === 'base' && !page.isAbandoned
    ? applyingRedo(node)
    : awaitingPage(instance, node, page.shown.page);
}
