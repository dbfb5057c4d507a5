/** Judges the client's wire to each replica, the replica's share and lag, and the offer of another. */

import { isSegment } from '../../../sim/aurora/cluster/cluster.ts';
import { engineHasRule } from '../../../sim/aurora/settings/engine-version.ts';
import {
  getCurrentWriter,
  getInstance,
  instanceIds,
} from '../../../sim/aurora/view/view-actors.ts';
import { formatSpan } from '../../../text/time.ts';
import { faultOf } from './engine.testkit.ts';
import { COLORS, type Fact, type Frame, fact, shapeOf, textOf } from './frame.testkit.ts';

/** The picture may keep a failed read and its retry in view for this long. */
const RECENT_US = 300_000;
const NOT_RUNNING = ['absent', 'down', 'restarting', 'attaching', 'recovering', 'fenced'];

const isReachable = ({ world }: Frame, id: string): boolean =>
  !NOT_RUNNING.includes(getInstance(world, id).state) && !world.network.isolated.includes(id);

const isRecent = ({ world }: Frame, timeUs = -Infinity): boolean =>
  world.position.timeUs - timeUs <= RECENT_US;

const targetsOf = ({ log, world }: Frame): readonly string[] =>
  log.reads.targets ??
  Array.from({ length: world.network.cluster.config.replicas }, (_, k) => `R${k + 1}`);

function trueShares(frame: Frame, id: string): readonly string[] {
  const targets = targetsOf(frame);
  const isTarget =
    targets.length > 0
      ? targets.includes(id)
      : getInstance(frame.world, id).context.role === 'writer';
  if (!isTarget || !isReachable(frame, id)) return [];
  const { network } = frame.world;
  // A read that a dead replica refuses is retried. With packet loss, it may go to the writer.
  const live = targets.filter((each) => isReachable(frame, each));
  const isRetried =
    engineHasRule(network.cluster.config.engine, 'reads follow the open replicas') &&
    network.lossPpm === 0;
  if ((isRetried ? live : targets).length < 2) return ['all'];
  const sent = frame.log.reads.sent.filter((each) => targets.includes(each));
  const own = sent.filter((each) => each === id).length;
  return own > 0 ? [`${own}/${sent.length}`, `${Math.round((100 * own) / sent.length)}%`] : [''];
}

/** Returns whether an instance can fetch pages, or both answers where it depends on the fault. */
function canFetch({ world }: Frame, id: string): readonly boolean[] {
  const faults = world
    .actorIds()
    .filter(isSegment)
    .map((each) => faultOf(world, each));
  // A large volume's segments become actors only with their first event.
  if (faults.length === 0) return [true, false];
  if (faults.every(Boolean)) return [false];
  const writer = getCurrentWriter(world);
  const isFenced =
    writer.state === 'recovering' || writer.context.epoch > getInstance(world, id).context.epoch;
  const { blocked, lossPpm } = world.network;
  return faults.some(Boolean) || isFenced || blocked.length > 0 || lossPpm > 0
    ? [true, false]
    : [true];
}

function* judgeShare(frame: Frame, id: string): Iterable<Fact> {
  const [text, { failedUs, retriedUs }] = [textOf(frame, `${id}.share`), frame.log.reads];
  if (!text) return;
  if (text.includes('failed'))
    yield fact('failed read', id, isRecent(frame, failedUs.get(id)), true);
  else if (text.includes('retr'))
    yield fact('retried read', id, isRecent(frame, retriedUs.get(id)), true);
  else if (text.includes('fetch')) yield fact('page fetch', id, false, ...canFetch(frame, id));
  else {
    yield fact('page fetch', id, true, ...canFetch(frame, id));
    const share = text.replace(/^gets |( of)? ?reads?$/g, '').replace(' of ', '/');
    yield fact('read share', id, share, ...trueShares(frame, id));
  }
}

function* judgeWire(frame: Frame, id: string): Iterable<Fact> {
  const wire = shapeOf(frame, 'poly', `wire:client-${id}.wire`);
  // A step, and an opened machine, leave the workload's reads out.
  if (frame.follows || !frame.shapes.has(`${id}.plate`) || !frame.hasReads) return;
  if (isRecent(frame, frame.log.reads.failedUs.get(id))) return;
  // The endpoint names a demoted writer until its successor has opened the volume.
  const targets = targetsOf(frame);
  const isTarget = targets.length > 0 ? targets.includes(id) : frame.log.reads.writer === id;
  const drawn = wire && (wire.dash ? 'broken' : wire.stroke === COLORS.pageStroke);
  yield fact('read wire', id, drawn ?? false, isTarget && (isReachable(frame, id) || 'broken'));
}

function* judgeLag(frame: Frame, id: string): Iterable<Fact> {
  const text = textOf(frame, `${id}.lag`);
  if (!text) return;
  const lagUs = frame.log.reads.lagAt(id, frame.world.position.timeUs);
  if (text !== 'caught up')
    yield fact(
      'replica lag',
      id,
      text.replace(/^caught up after | (behind|lag)$/, ''),
      formatSpan(lagUs),
    );
}

export function* judgeReplicas(frame: Frame): Iterable<Fact> {
  const ids = instanceIds(frame.world);
  for (const id of ids) {
    yield* judgeShare(frame, id);
    yield* judgeLag(frame, id);
    if (getInstance(frame.world, id).context.role === 'replica') yield* judgeWire(frame, id);
  }
  const count = textOf(frame, 'offer.count');
  if (count) yield fact('replica count', 'the offer', count, `${ids.length - 1} of 15`);
  if (ids.length > 15) yield fact('full cluster', 'the offer', count, undefined);
}
