/** Aurora MySQL's fault injection queries (AWS documentation: Fault injection). */

import { formatList } from '../../../text/format.ts';
import type { SessionId } from '../../database/ids.ts';
import { clientOfSession } from '../../database/statements/connections.ts';
import type { DiskFaultTarget } from '../../database/statements/system.ts';
import { messageResult } from '../../database/transactions/outcome.ts';
import { type ActorId, type Effect, send } from '../../engine/effect.ts';
import { deriveRandom } from '../../engine/random/keyed-random.ts';
import { err, ok, type Result } from '../../engine/result.ts';
import { signal } from '../../engine/signal.ts';
import { millis, seconds } from '../../engine/time.ts';
import { isSegment } from '../cluster/cluster.ts';
import type { QueryReply } from '../messages/messages.ts';
import type { CrashMessage, SimulatedFault } from '../messages/messages-faults.ts';
import { EMPTY_REPLY, replyWithDisconnect, replyWithResult } from '../messages/reply.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { hostIds, hostOfSegment, type SegmentId } from '../volume/topology.ts';
import type { Server, SystemStatementOf } from './server.ts';

const MILLION = 1_000_000;
const MAX_NAMED_TARGETS = 6;

/**
 * Executes `ALTER SYSTEM CRASH`. The buffer cache survives every variant except `CRASH NODE`. The
 * instance restarts before a failover would begin.
 */
export function executeCrashQuery(
  { id, role, settings }: Server,
  session: SessionId,
  { what }: SystemStatementOf<'crash'>,
): Result<readonly Effect[]> {
  if (what === 'dispatcher' && role === 'replica')
    return err(
      'Only the writer has a dispatcher (the component that writes to the volume): send this statement to the writer.',
    );
  const message = `The connection was lost: ${id} crashed as requested and will restart automatically.`;
  const engineOnly =
    what !== 'node' && engineHasRule(settings.engine, 'cache survives an engine restart');
  const crash: CrashMessage = { type: 'CRASH', ...(engineOnly && { engineOnly }) };
  return ok([replyWithDisconnect(session, message), send(id, crash), send(id, signal('RESTORE'))]);
}

/**
 * Executes `ALTER SYSTEM SIMULATE`. The instance selects the affected replicas or segments and
 * returns the fault in its reply. The client then injects that fault into the network.
 */
export function executeSimulateQuery(
  server: Server,
  session: SessionId,
  { fault: requested, ppm, seconds: durationS }: SystemStatementOf<'simulate'>,
  random: number,
): Result<readonly Effect[]> {
  const targetsReplicas = requested.is === 'replica-failure';
  const candidates = targetsReplicas
    ? findTargetReplicas(server, requested.replica)
    : findTargetSegments(server, requested.in);
  if (!candidates.ok) return candidates;
  const targets = targetsReplicas ? candidates.value : sampleTargets(candidates.value, ppm, random);
  const [fromMs, toMs] = 'fromMs' in requested ? [requested.fromMs, requested.toMs] : [0, 0];
  const fault: SimulatedFault = {
    is: requested.is,
    targets,
    lossPpm: { 'replica-failure': ppm, 'disk-failure': MILLION, 'disk-congestion': 0 }[
      requested.is
    ],
    delayUs: [millis(fromMs), millis(toMs)],
    forUs: seconds(durationS),
  };
  const targetLabel = (id: ActorId): string =>
    isSegment(id) ? `${id} on ${hostOfSegment(server.settings, id)}` : id;
  const names =
    targets.length > MAX_NAMED_TARGETS ? '' : ` (${formatList(targets.map(targetLabel))})`;
  const targetsText = `${targets.length} of ${candidates.value.length} segments${names}`;
  const effectText = {
    'replica-failure': `${ppm / 10_000}% of the writer’s messages to ${formatList(targets)} are blocked`,
    'disk-failure': `requests to ${targetsText} are blocked`,
    'disk-congestion': `requests to ${targetsText} take ${fromMs} to ${toMs} ms longer`,
  }[requested.is];
  if (ppm === 0)
    return ok([
      replyWithResult(
        session,
        messageResult('No fault was injected, because the failure rate is 0%.'),
      ),
    ]);

  const result = messageResult(`For ${durationS} s, ${effectText}.`);
  const reply: QueryReply = { ...EMPTY_REPLY, session, result, fault };
  return ok([send(clientOfSession(session), reply)]);
}

function findTargetReplicas(server: Server, name: string | null): Result<readonly ActorId[]> {
  const { instances, engine } = server.settings;
  const known = engineHasRule(engine, 'added replicas can inject faults')
    ? [...new Set([...instances, server.id])]
    : instances;
  const all =
    server.role === 'writer'
      ? server.replicas.map(({ id }) => id).toSorted()
      : known.filter((id) => id !== server.writer);
  if (all.length === 0) return err('This cluster has no read replicas.');
  const named = all.filter((id) => name === null || id === name.toUpperCase());
  if (named.length > 0) return ok(named);
  return err(`Replica ${name} does not exist. Available replicas: ${all.join(', ')}.`);
}

function findTargetSegments(
  { groups, settings }: Server,
  disks: DiskFaultTarget,
): Result<readonly SegmentId[]> {
  const members = [...groups].map((group) => group.members);
  if (disks === null) return ok(members.flat());
  const { of: unit, index } = disks;
  const hosts = hostIds(settings.hostsPerZone);
  const count = unit === 'disk' ? members.length : hosts.length;
  if (index >= count)
    return err(
      `There is no ${unit} ${index}: the highest index is ${count - 1}. See SHOW VOLUME STATUS.`,
    );
  if (unit === 'disk') return ok(members[index] ?? []);
  const hosted = members.flat().filter((id) => hostOfSegment(settings, id) === hosts[index]);
  return hosted.length > 0
    ? ok(hosted)
    : err(`Storage node ${index} (${hosts[index]}) holds no segments.`);
}

/**
 * Returns a random sample of `ppm` parts per million of `all` (at least one element), in the
 * original order.
 */
function sampleTargets(all: readonly ActorId[], ppm: number, random: number): readonly ActorId[] {
  const count = Math.max(1, Math.round((all.length * ppm) / MILLION));
  const shuffled = all
    .map((id, i) => ({ id, sortKey: deriveRandom(random, i + 1) }))
    .sort((a, b) => a.sortKey - b.sortKey);
  const selected = new Set(shuffled.slice(0, count).map(({ id }) => id));
  return all.filter((id) => selected.has(id));
}
