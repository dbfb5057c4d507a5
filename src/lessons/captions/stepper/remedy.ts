import { awaitsGossip } from '../../../analysis/requests/write/write-outcome.ts';
import { remedyButton } from '../../../analysis/wording/remedy.ts';
import { hasLostWriter } from '../../../analysis/writes/write-progress.ts';
import { clickActionFor } from '../../../scenario/acts/click-action.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import { satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { isSegmentDataIntact } from '../../../status/cluster/reachability.ts';
import { suggestZoneRestart } from '../../../status/cluster/suggested-actions.ts';
import { formatList, spellCount } from '../../../text/format.ts';
import { hasNoWriter, isCutOff } from './obstacles.ts';
import {
  type AnyMoment,
  failedHosts,
  isReadMoment,
  isWriteMoment,
  segmentsHoldingLog,
  type WriteMoment,
} from './step-moment.ts';
import { formsWriteQuorum, possibleAcks } from './write-acks.ts';

/** The action that lets a stuck request continue. */
export interface Remedy {
  readonly label: string;
  readonly acts: readonly Act[];
}

/** Returns the failed segments that still have their data, the most up-to-date first. */
function restorableSegments(moment: AnyMoment): readonly SegmentView[] {
  const failed = failedHosts(moment).map(({ id }) => id);
  return moment.group.segments
    .filter((segment) => failed.includes(segment.host) && isSegmentDataIntact(moment.view, segment))
    .reverse()
    .sort((a, b) => b.scl - a.scl);
}

/** Returns the fewest segments that complete the quorums which the write or its recovery needs. */
function segmentsForWrite(moment: WriteMoment): readonly SegmentView[] {
  const { group, request } = moment;
  const restorable = restorableSegments(moment);
  const withGap = restorable.filter(({ id }) =>
    request.losses?.missing.some(({ segment }) => segment === id),
  );
  if (awaitsGossip(request) && withGap.length > 0) return withGap;
  const failed = failedHosts(moment).map(({ id }) => id);
  const needsRecovery = hasLostWriter(request) || !request.isAccepted;
  const counted = needsRecovery
    ? group.segments.filter(({ host }) => !failed.includes(host))
    : possibleAcks(moment);
  const isEnough = (segments: readonly SegmentView[]): boolean =>
    formsWriteQuorum(moment, segments) &&
    (!needsRecovery ||
      satisfiesQuorum(group.read, (id) => segments.some(({ member }) => member === id)));
  const added: SegmentView[] = [];
  for (const segment of restorable)
    if (!counted.includes(segment) && !isEnough([...counted, ...added])) added.push(segment);
  // Too many disks are destroyed for restarts to help, which leaves the cluster's own remedy.
  if (!isEnough([...counted, ...added])) return [];
  if (added.length > 0 || (isCutOff(moment) && moment.diagnosis.remedy.action)) return added;
  // If enough nodes are running and connected, they lack records that only a failed node has.
  return restorable.slice(0, 1);
}

const waitsForWriter = (moment: AnyMoment): boolean =>
  isWriteMoment(moment) || moment.request.steps.at(-1)?.kind === 'refused';

function segmentsToRestore(moment: AnyMoment): readonly SegmentView[] {
  if (isWriteMoment(moment)) return segmentsForWrite(moment);
  if (!isReadMoment(moment)) return segmentsHoldingLog(moment);
  return restorableSegments(moment)
    .filter(({ kind }) => kind === 'full' || waitsForWriter(moment))
    .slice(0, 1);
}

function storageRemedy(moment: AnyMoment): Remedy | null {
  const segments = segmentsToRestore(moment);
  const hosts = segments.map(({ host }) => host).sort();
  const acts = hosts.flatMap((host) => clickActionFor(moment.view, host).act ?? []);
  if (acts.length === 0) return null;
  const verb = acts.some(({ op }) => op === 'restore') ? 'Restart' : 'Reconnect';
  const names = hosts.length > 2 ? spellCount(hosts.length, 'node') : formatList(hosts);
  return { label: `${verb} ${names}`, acts };
}

/** Returns the action that helps a stuck request, or null if the user can do nothing. */
export function findStepRemedy(moment: AnyMoment): Remedy | null {
  const { diagnosis } = moment;
  const needsWriter = waitsForWriter(moment) && hasNoWriter(moment);
  const zone = needsWriter && findCondition(diagnosis, 'no-writer')?.zone;
  const action = zone ? suggestZoneRestart(zone) : diagnosis.remedy.action;
  // A restore creates another volume, so it would leave this request stuck.
  const general = action && action.act.op !== 'restore-volume' ? remedyButton(action) : null;
  return needsWriter ? general : (storageRemedy(moment) ?? general);
}
