import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { type EngineVersion, engineHasRule } from '../../sim/aurora/settings/engine-version.ts';
import { capacityOfSize } from '../../sim/aurora/settings/instance-size.ts';
import { promotionTimeUs } from '../../sim/aurora/settings/promotion.ts';
import { getControlPlane } from '../../sim/aurora/view/view-actors.ts';
import { formatSpan } from '../../text/time.ts';
import type { PromotionCandidate } from '../ledger/failover-trackers.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { type Breach, createBreach, type Invariant } from './invariant.ts';

/** Restates the documented order, so that a bug in the control plane's comparison cannot hide. */
function outranks(a: PromotionCandidate, b: PromotionCandidate, engine: EngineVersion): boolean {
  if (a.tier !== b.tier) return a.tier < b.tier;
  const [first, second] = [capacityOfSize(a.size, engine), capacityOfSize(b.size, engine)];
  if (first.memoryGiB !== second.memoryGiB) return first.memoryGiB > second.memoryGiB;
  return first.vcpus > second.vcpus;
}

function isLive(
  { id, heardUs, hasStarted }: PromotionCandidate,
  { cluster, world }: Ledger,
): boolean {
  const { on, instanceUs } = cluster.config.detection;
  const { unavailableZones } = getControlPlane(world).context;
  const isZoneLost = unavailableZones.some((az) => az === cluster.placeOf(id).zone);
  return hasStarted && !isZoneLost && (!on || world.position.timeUs - heardUs < instanceUs);
}

const describeCandidate = ({ id, tier, size }: PromotionCandidate): string =>
  `${id} (tier ${tier}, ${size})`;

function checkTarget({ step, from, to }: NoteOf<'failover'>, ledger: Ledger): Breach | null {
  const { instances, tried } = ledger.candidates;
  const chosen = instances.get(to ?? '');
  if (chosen === undefined || (step !== 'promoting' && step !== 'launching')) return null;
  const request = ledger.event?.envelope.message;
  if (request?.type === 'PROMOTE' && request.target !== null)
    return request.target === to
      ? null
      : createBreach(`The failover chose ${to}, but the user named ${request.target}.`, {
          instances: [chosen.id, request.target],
        });
  const isLastResort = chosen.id === from || !chosen.hasStarted;
  const better = [...instances.values()].find(
    (each) =>
      each.id !== from &&
      !tried.has(each.id) &&
      isLive(each, ledger) &&
      (isLastResort || outranks(each, chosen, ledger.cluster.config.engine)),
  );
  if (better === undefined) return null;
  return createBreach(
    `The failover chose ${describeCandidate(chosen)}, although ${describeCandidate(better)} was available.`,
    {
      instances: [chosen.id, better.id],
    },
  );
}

export const PROMOTION_INVARIANT: Invariant = {
  id: 'I39',
  title: 'A failover promotes the best available replica',
  says: 'In a deployment, a failover promotes the instance that the user named, or else the live replica with the lowest tier and then the largest size. A replica that has already been tried is skipped.',
  checks: { notes: { failover: checkTarget } },
};

function checkRestart(
  { instance, phase }: NoteOf<'recovery'>,
  { pendingPromotion: { target, sinceUs }, cluster: { config }, event }: Ledger,
): Breach | null {
  if (!event || phase !== 'claiming' || instance !== target) return null;
  // A role that was sent before the choice belongs to an earlier one.
  if (
    !engineHasRule(config.engine, 'no promotion skips its restart') ||
    event.envelope.sentUs < sinceUs
  )
    return null;
  const [tookUs, restartUs] = [event.timeUs - sinceUs, promotionTimeUs(config)];
  return tookUs >= restartUs
    ? null
    : createBreach(
        `${instance} became the writer in ${formatSpan(tookUs)}, although its restart takes ${formatSpan(restartUs)}.`,
        { instances: [instance] },
      );
}

export const RESTART_INVARIANT: Invariant = {
  id: 'I46',
  title: 'No promotion takes less than its restart',
  says: 'From engine 14, a failover’s target claims the volume no sooner than a whole restart after it was chosen, or after it last stopped.',
  checks: { notes: { recovery: checkRestart } },
};
