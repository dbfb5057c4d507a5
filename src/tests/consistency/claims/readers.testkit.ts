/** Judges a claim about who answers the workload's reads, by sending many of them in a copy of the run. */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { getCurrentWriter, type World } from '../../../sim/aurora/view/view-actors.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import { millis } from '../../../sim/engine/time.ts';
import type { Moment, Refutation } from './judge.testkit.ts';
import type { Claim } from './read-claims.testkit.ts';
import { RunCopy } from './run-copy.testkit.ts';

/** These are about 270 reads, so each of 15 replicas is all but sure to get one. */
const PROBE = { us: millis(600), perSecond: 500, readPermille: 900 };

/** What happens after an instance opens or a failover begins says nothing about the claim's moment. */
const changesInstances = ({ notes }: AuroraEvent): boolean =>
  notes.some(({ type }) =>
    ['instance', 'failover', 'epoch-raised', 'volume-opened'].includes(type),
  );

function probeReads(world: World) {
  const { perSecond, readPermille } = PROBE;
  const workload = { ...world.network.cluster.config.workload, on: true, perSecond, readPermille };
  const [answering, fetching] = [new Set<string>(), new Set<string>()];
  const isCutShort = new RunCopy(world).act({ op: 'workload', workload }).run(PROBE.us, (event) => {
    const { message, from, lost, sentUs } = event.envelope;
    const isResult = message.type === 'REPLY' && message.result?.kind === 'rows' && !lost;
    if (isResult && !isConsoleSession(message.session ?? 0) && sentUs > world.position.timeUs)
      answering.add(from);
    if (message.type === 'READ_PAGE') fetching.add(from);
    return changesInstances(event);
  });
  return { answering: [...answering], fetching, isCutShort };
}

export function refuteReaders({ world }: Moment, claim: Claim): Refutation {
  const { count, isShared, isFromMemory } = claim;
  const { answering, fetching, isCutShort } = probeReads(world);
  const writer = getCurrentWriter(world).context.id;
  const named = claim.readers?.map((id) => (id === 'writer' ? writer : id));
  const hasOthers = named
    ? answering.some((id) => !named.includes(id))
    : answering.length > (count ?? 0);
  const hasAll = named ? named.every((id) => answering.includes(id)) : answering.length === count;
  if ((hasOthers && !isShared) || (!hasAll && !isCutShort))
    return `the reads are answered by ${answering.join(', ') || 'no instance'}`;
  return !!isFromMemory && !!named?.some((id) => fetching.has(id)) && 'it asks storage for a page';
}
