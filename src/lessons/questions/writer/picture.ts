/** Points out the part of the logs that each rule of recovery is about. */
import type { LogMarker, Note } from '../../../analysis/cluster/model.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { findRecoveringInstance } from '../../../status/components/nodes.ts';
import type { ClusterChoice } from '../../kit/cluster-renderer.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { findWordRead } from '../../story/word-requests.ts';
import { awaitsReadBack } from './endings.ts';
import {
  lastCommit,
  lastCommitWrite,
  type RecoveryProgress,
  recoveryProgressAt,
} from './recovery-progress.ts';
import { isGossipBlocked } from './uneven-logs.ts';

const RECOVERING: Note = { wordings: ['recovering'], tone: 'warn' };
const OWN_MARKERS = ['services', 'durable line', 'elapsed time'] as const;

/** Names the highest reply, and contrasts the VCL with the fourth highest SCL if that is lower. */
function highestScl({ replies }: RecoveryProgress, vcl: Lsn): ClusterChoice {
  const [highest, , , fourth] = replies;
  const markers: LogMarker[] = [
    { id: 'vcl', lsn: vcl, wordings: [`new VCL: ${vcl}`, `VCL: ${vcl}`], tone: 'ack' },
  ];
  if (fourth && fourth.scl < vcl) {
    const wordings = [`4th highest: ${fourth.scl}`, `4th: ${fourth.scl}`];
    markers.push({ id: 'fourth', lsn: fourth.scl, wordings, tone: 'plain', isDashed: true });
  }
  const notes: Record<string, Note> = {};
  if (highest)
    notes[highest.host] = {
      wordings: [`highest: ${highest.scl}`, `SCL ${highest.scl}`, `${highest.scl}`],
      tone: 'ack',
    };
  return { hide: OWN_MARKERS, markers, notes };
}

function commitMarkers(lsn: Lsn | null, vdl: Lsn): readonly LogMarker[] {
  const line: LogMarker = { id: 'vdl', lsn: vdl, wordings: [`new VDL: ${vdl}`], tone: 'ack' };
  if (lsn === null) return [line];
  const frame = { id: 'commit', lsn, isFrame: true, tone: lsn <= vdl ? 'ack' : 'fail' } as const;
  // Two labels would not fit at one column.
  return lsn === vdl
    ? [{ ...frame, wordings: [`commit record, kept by the new VDL: ${vdl}`, ...line.wordings] }]
    : [line, { ...frame, wordings: ['commit record', 'commit'] }];
}

/** Follows the order of `recoveryCaption`'s lead-ins. */
function chooseRule(moment: QuestionMoment, progress: RecoveryProgress): ClusterChoice {
  const { points } = progress;
  if (!points || !findRecoveringInstance(moment.view) || !moment.group.writesOk) return {};
  if (moment.leadInIndex === 0) return highestScl(progress, points.vcl);
  return { hide: OWN_MARKERS, markers: commitMarkers(lastCommit(moment)?.lsn ?? null, points.vdl) };
}

/** The logs show the interrupted write. Once the volume is open, the client shows what became of it. */
function chooseEnding(moment: QuestionMoment, { points }: RecoveryProgress): ClusterChoice {
  const write = lastCommitWrite(moment);
  const isOpen = points && !findRecoveringInstance(moment.view);
  return write ? { write, follows: isOpen && write.recovery ? 'write' : 'recovery' } : {};
}

/** Blocking gossip would put a partition warning on all six nodes, which would distract from the write. */
function withoutWarnings({ run, view }: QuestionMoment): ClusterChoice {
  const silenced = isGossipBlocked(run) ? view.hosts : [];
  const noNote: Note = { wordings: [], tone: 'plain' };
  return { notes: Object.fromEntries(silenced.map(({ id }) => [id, noNote])) };
}

/** Leaves out each detail of recovery until a caption has explained it. */
function withExplainedDetails(
  moment: QuestionMoment,
  { points }: RecoveryProgress,
  choice: ClusterChoice,
): ClusterChoice {
  const hide = [...OWN_MARKERS, 'mtrs', 'epochs'] as const;
  const recovering = findRecoveringInstance(moment.view);
  if (recovering)
    return { ...choice, hide, notes: { ...choice.notes, [recovering.id]: RECOVERING } };
  if (!points)
    return { ...choice, ...withoutWarnings(moment), hide: ['services', 'recovery details'] };
  const select = findWordRead(moment);
  if (select && !awaitsReadBack(moment))
    return { ...choice, follows: 'read', select, hide: [...hide, 'count'] };
  return { ...choice, hide: ['services', 'mtrs', 'scls', 'count'] };
}

export function chooseFailoverPicture(moment: QuestionMoment): ClusterChoice {
  const progress = recoveryProgressAt(moment);
  const hide = ['services', 'replica stream'] as const;
  if (progress) {
    const choice: ClusterChoice = {
      follows: 'recovery',
      hide,
      ...chooseRule(moment, progress),
      ...chooseEnding(moment, progress),
    };
    return withExplainedDetails(moment, progress, choice);
  }
  if (moment.view.volume.ranges.length > 0) return { hide, show: ['axis', 'epochs'] };
  return { hide, ...withoutWarnings(moment) };
}
