import {
  type ActorId,
  affectNetwork,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import type {
  OpenVolumeRequest,
  RecordTruncationRequest,
  RecordTruncationResponse,
  VolumeOpenedMessage,
  VolumeReadyMessage,
  VolumeRefusedMessage,
} from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import { LOAD_GENERATOR_ID } from '../volume/topology.ts';
import { designatedWriter, endpointMessageOf } from './control-endpoint.ts';
import { enterReconnectingPhase, recordVolumeClaim } from './control-failover.ts';
import { restartGrowthInNewEpoch } from './control-growth.ts';
import type { ControlPlaneState, ControlRule } from './control-state.ts';
import { currentMemberships } from './repair-state.ts';

/**
 * Opens the volume for writing by incrementing the volume epoch with compare-and-set (SIGMOD'18
 * §2.4), so only one of two competing instances succeeds. The request is idempotent, so it can be
 * retried if the response is lost.
 */
export const onOpenVolume: ControlRule<OpenVolumeRequest> = (control, { message, atUs }) => {
  const { instance, boot, expected } = message;
  const { claim } = control;
  const isRepeated =
    claim !== null &&
    claim.instance === instance &&
    claim.boot === boot &&
    claim.expected === expected;
  if (isRepeated) return [control, [sendVolumeOpened(control, instance, boot)]];
  if (designatedWriter(control) !== instance || expected !== control.volumeEpoch)
    return refuseVolumeClaim(control, message);
  const next = recordVolumeClaim(
    {
      ...control,
      volumeEpoch: expected + 1,
      claim: { instance, boot, expected },
      recoveryCheck: null,
    },
    instance,
    atUs,
  );
  const [after, growthEffects] = restartGrowthInNewEpoch(next);
  return [
    after,
    [
      sendVolumeOpened(after, instance, boot),
      note({ type: 'epoch-raised', instance, epoch: after.volumeEpoch }),
      ...growthEffects,
    ],
  ];
};

function sendVolumeOpened(control: ControlPlaneState, instance: ActorId, boot: number): Effect {
  const { volumeEpoch, geometryEpoch, ranges, instances, repair } = control;
  const reply: VolumeOpenedMessage = {
    type: 'VOLUME_OPENED',
    boot,
    epoch: volumeEpoch,
    geometry: geometryEpoch,
    memberships: currentMemberships(repair),
    ranges,
    instances,
  };
  return send(instance, reply);
}

export function refuseVolumeClaim(
  control: ControlPlaneState,
  { instance, boot, expected }: OpenVolumeRequest,
): RuleResult<ControlPlaneState> {
  const refusal: VolumeRefusedMessage = { type: 'VOLUME_REFUSED', boot };
  return [
    control,
    [
      send(instance, refusal),
      note({ type: 'claim-refused', instance, presented: expected, known: control.volumeEpoch }),
    ],
  ];
}

/**
 * Records a recovery's truncation range, if the range is from the current volume epoch.
 *
 * The control plane records each range before any segment receives it, so a later recovery finds
 * every range that a segment may have applied. This is a protocol choice; SIGMOD'17 §4.3 versions
 * the ranges with epochs for the same purpose.
 */
export const recordTruncationRange: ControlRule<RecordTruncationRequest> = (
  control,
  { message },
) => {
  const { instance, boot, range, tails } = message;
  if (range.epoch !== control.volumeEpoch)
    return refuseVolumeClaim(control, {
      type: 'OPEN_VOLUME',
      instance,
      boot,
      expected: range.epoch - 1,
    });
  const isRecorded = control.ranges.some(({ epoch }) => epoch === range.epoch);
  const ranges = isRecorded ? control.ranges : [...control.ranges, range];
  const groupTails = isRecorded ? control.groupTails : [...control.groupTails, tails];
  const reply: RecordTruncationResponse = { type: 'RANGE_RECORDED', epoch: range.epoch, ranges };
  const effects: Effect[] = [send(instance, reply)];
  if (!isRecorded) effects.push(note({ type: 'range-recorded', ...range, tails }));
  return [{ ...control, ranges, groupTails }, effects];
};

/**
 * Points the cluster endpoint at the instance that has finished opening the volume, and notifies
 * all instances.
 */
export const onVolumeReady: ControlRule<VolumeReadyMessage> = (control, { message, atUs }) => {
  const { instance, epoch } = message;
  if (epoch !== control.volumeEpoch) return [control, []];
  const reply = endpointMessageOf({ ...control, writer: instance });
  if (control.endpointEpoch === epoch) return [control, [send(instance, reply)]];
  const moved: ControlPlaneState = {
    ...control,
    writer: instance,
    endpointEpoch: epoch,
    recoveryCheck: null,
    endpointSinceUs: control.writer === instance ? control.endpointSinceUs : atUs,
  };
  const effects: Effect[] = [
    ...[...control.instances, LOAD_GENERATOR_ID].map((id) => send(id, reply)),
    affectNetwork(reply),
    note({ type: 'endpoint', writer: instance, epoch }),
  ];
  return enterReconnectingPhase(moved, instance, atUs, effects);
};
