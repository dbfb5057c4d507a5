/** The captions of troubles that no kill or partition causes by itself. */

import type { NetworkState } from '../../../sim/aurora/cluster/network.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { classifyWriter } from '../../../status/cluster/classify.ts';
import {
  describeClientReconnect,
  hasWorkloadFound,
} from '../../../status/cluster/describe-clients.ts';
import { describePatchStatus } from '../../../status/cluster/describe-patch.ts';
import { describeUndoStall } from '../../../status/cluster/describe-undo.ts';
import { findBlockedGroup } from '../../../status/cluster/status-group.ts';
import type { ClusterStatus } from '../../../status/cluster/status-types.ts';
import { INJECTED_FAULT_LABELS } from '../../../status/components/injected-faults.ts';
import {
  currentWriter,
  isActiveWriter,
  isNodeReachable,
} from '../../../status/components/nodes.ts';
import { isControlPlaneUp } from '../../../status/components/services.ts';
import { spellCount } from '../../../text/format.ts';
import type { Subject } from '../../../text/subject.ts';
import {
  type CaptionContext,
  type ClusterCaptionId,
  makeCaption,
  pointAt,
  type SandboxCaption,
} from '../captions/caption-parts.ts';
import { isBeyondRepair } from '../healing/beyond-repair.ts';
import { CONTROL_PLANE_PART } from './answer.ts';
import { captionOfAnswer, QUIET_CAPTIONS } from './answer-caption.ts';
import { controlPlaneAnswer } from './instance-answers.ts';
import { ALL_PPM, lossAnswer } from './network-answers.ts';

const fromStatus = (
  id: ClusterCaptionId,
  status: ClusterStatus | null,
  subject: Subject,
): SandboxCaption | null =>
  status && makeCaption(id, status.claim, status.headline, status.detail, subject);

function destroyedCaption({ view, group }: CaptionContext): SandboxCaption | null {
  if (!isBeyondRepair(view, group)) return null;
  return makeCaption(
    'cluster.destroyed',
    { canWrite: false },
    'Too many disks are destroyed: writes stop.',
    `A repair needs a read quorum to copy from. ${view.store ? 'Only the backup can help, and it may lack the latest commits.' : 'This run has no backup.'}`,
    pointAt('too few copies left', 'nodes'),
  );
}

/** Returns the caption for a writer that is away although no failover is coming, or null. */
function noFailoverCaption(
  { view, group }: CaptionContext,
  { detection }: ClusterConfig,
): SandboxCaption | null {
  const { state, instance } = classifyWriter(view);
  const hasWriter = state === 'writing';
  const part = `machine:${instance?.id}` as const;
  if (!isControlPlaneUp(view) && !(hasWriter && hasWorkloadFound(view, instance)))
    return makeCaption(
      'cluster.no-failover',
      { isControlPlaneUp: false, hasWriter },
      `${hasWriter ? 'Clients are stuck' : 'No writer'}: the control plane is down.`,
      'The control plane chooses the writer, and points clients at it.',
      pointAt('no failover without it', CONTROL_PLANE_PART, part),
    );
  if (state === 'recovering' && instance.isolated)
    return makeCaption(
      'cluster.recovery-cut-off',
      { partitioned: [instance.id] },
      `${instance.id} cannot recover: it is partitioned.`,
      'A new writer must ask storage where the log ends.',
      pointAt('cannot reach storage', part),
    );
  if (view.control.failover) return null;
  if (instance?.patching && group.writesOk && !instance.isolated)
    return fromStatus(
      'cluster.patching',
      describePatchStatus(instance),
      pointAt('sessions stay connected', part),
    );
  if (state !== 'unavailable' || detection.on) return null;
  return makeCaption(
    'cluster.no-failover',
    { hasWriter: false },
    'No writer: automatic failover is off.',
    'In this run, writes wait until you restart or reconnect the writer, or fail over.',
    pointAt('no automatic failover', part),
  );
}

function injectedFaultCaption({ view }: CaptionContext, isBlocked: boolean): SandboxCaption | null {
  const fault = view.simulated?.find(({ is }) => !isBlocked || is === 'disk-failure');
  if (!fault) return null;
  const hit = [...view.hosts, ...view.instances].filter(({ simulated }) => simulated);
  return makeCaption(
    'cluster.injected-fault',
    { injectedFault: fault.is },
    `SQL injected ${INJECTED_FAULT_LABELS[fault.is]}: writes ${isBlocked ? 'stop' : 'continue'}.`,
    `The fault ends within ${Math.ceil((fault.untilUs - view.timeUs) / 1e6)} s of simulated time.`,
    pointAt('an injected fault', ...hit.map(({ id }) => `machine:${id}` as const), 'count'),
  );
}

/** Returns the caption for what holds up the writes of a running writer, or null. */
function heldWritesCaption(context: CaptionContext, state: SandboxCaption): SandboxCaption | null {
  const { view, group, healing } = context;
  const { state: writerState, instance: writer } = classifyWriter(view);
  if (writerState !== 'writing') return null;
  const blocked = findBlockedGroup(view);
  if (blocked && group.health === 'writes continue')
    return makeCaption(
      'cluster.group-blocked',
      { hasWriter: true },
      `PG ${blocked.group.id} has no write quorum.`,
      `It needs ${spellCount(blocked.shortfall, 'more node')}. A write to it holds up all later commits.`,
      pointAt('another group is blocked', 'client'),
    );
  if (blocked) return injectedFaultCaption(context, true);
  const undo = fromStatus(
    'cluster.undo-full',
    describeUndoStall({ view, writer, quorumShortfall: 0 }),
    pointAt('no room for undo', `machine:${writer.id}`),
  );
  const isTold =
    healing ||
    ['cluster.commit-lost', 'cluster.application-failing', 'cluster.writes-wait'].includes(
      state.id,
    );
  if (undo || isTold) return undo;
  const reconnect = describeClientReconnect(view);
  return (
    fromStatus(
      'cluster.reconnecting',
      reconnect && {
        ...reconnect,
        headline: `${writer.id} is the writer. Clients have yet to reconnect.`,
      },
      pointAt('still at the old address', 'client'),
    ) ?? injectedFaultCaption(context, false)
  );
}

/** Returns the caption for writes that stop although a writer and enough nodes are running, or null. */
function hiddenOutageCaption(
  { view, group, quorumStatus }: CaptionContext,
  state: SandboxCaption,
  lossPpm: number,
): SandboxCaption | null {
  if (lossPpm === ALL_PPM && group.health === 'writes continue')
    return { ...captionOfAnswer(lossAnswer(lossPpm)), id: 'cluster.total-loss' };
  const writer = currentWriter(view);
  if (!writer || !isNodeReachable(writer)) return null;
  // The phases of a failover have captions of their own, which claim nothing about writes.
  if (!isActiveWriter(writer) && (QUIET_CAPTIONS.includes(state.id) || state.claim.canWrite))
    return makeCaption(
      'cluster.replacing-writer',
      { hasWriter: false },
      'A failover is replacing the writer.',
      'The old writer can commit only until storage refuses its records.',
      pointAt('being replaced', `machine:${writer.id}`),
    );
  if (group.writesOk || !('and' in group.write) || group.healthy < quorumStatus.writeQuorum)
    return null;
  return makeCaption(
    'cluster.two-quorums',
    { liveSegments: group.healthy },
    'Writes stop in the middle of a quorum change.',
    'A write now needs both the old quorum and the new one, and one of them lacks a node.',
    pointAt('both quorums are needed', 'count'),
  );
}

/** Returns the caption of a trouble that matters more than `state` does, or else `state`. */
export function withTroubles(
  state: SandboxCaption,
  context: CaptionContext,
  { cluster: { config }, lossPpm }: NetworkState,
): SandboxCaption {
  const trouble =
    destroyedCaption(context) ??
    noFailoverCaption(context, config) ??
    heldWritesCaption(context, state) ??
    hiddenOutageCaption(context, state, lossPpm);
  if (trouble) return trouble;
  if (QUIET_CAPTIONS.includes(state.id) && !isControlPlaneUp(context.view))
    return { ...captionOfAnswer(controlPlaneAnswer(false)), id: 'cluster.control-down' };
  if (config.quorumModel === 'full-tail' && state.claim.writeQuorum)
    return { ...state, detail: `${state.detail} The three full copies alone are also a quorum.` };
  if (state.id !== 'cluster.healthy' || config.mutations.length === 0) return state;
  return makeCaption(
    'cluster.broken-rule',
    {},
    'This run breaks Aurora’s rules on purpose.',
    'Its guarantees may not hold here.',
    undefined,
    state.prompt,
  );
}
