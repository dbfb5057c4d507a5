import { APPLICATION_ID } from '../../database/statements/connections.ts';
import { type Micros, seconds } from '../../engine/time.ts';
import { cachedAddress } from '../application/address-cache.ts';
import { type Application, type Connection, endpointsOf } from '../application/application.ts';
import { type Dns, instancesOfEndpoint } from '../application/dns.ts';
import { DNS_ID } from '../volume/topology.ts';
import type { ApplicationView, PooledConnectionView } from './application-view.ts';
import { getActorState, type World } from './view-actors.ts';

/** A statement or request that has had no response for this long counts as hanging. */
export const HANGING_AFTER_US = seconds(1);
/** How long a failed or stale request is reported as a current problem. */
const RECENT_PROBLEM_US = seconds(1);

function stateOf(
  { phase, sinceUs, error }: Connection,
  nowUs: Micros,
): PooledConnectionView['state'] {
  if (phase === 'closed' || phase === 'resolving') return 'closed';
  if (phase === 'connecting' || phase === 'configuring') return 'connecting';
  if (phase === 'busy' && nowUs - sinceUs > HANGING_AFTER_US) return 'hanging';
  return error === null ? 'healthy' : 'failing';
}

function describeProblem({ connections, lastProblem }: Application, nowUs: Micros): string | null {
  if (connections.some((connection) => stateOf(connection, nowUs) === 'hanging'))
    return 'The application’s requests are hanging.';
  const error = connections.find((each) => each.error !== null)?.error;
  if (error) return `The application is getting error ${error}.`;
  if (lastProblem === null || nowUs - lastProblem.atUs >= RECENT_PROBLEM_US) return null;
  return lastProblem.ending === 'stale'
    ? 'The application is not reading its own writes.'
    : 'The application’s requests are failing.';
}

export function applicationView(world: World): ApplicationView {
  const { context: app, chart } = getActorState<Application>(world, APPLICATION_ID);
  const { context: dns } = getActorState<Dns>(world, DNS_ID);
  const { timeUs } = world.position;
  return {
    chart,
    connections: app.connections.map((connection) => ({
      endpoint: connection.endpoint,
      instance: connection.socket?.instance ?? null,
      session: connection.socket?.session ?? null,
      state: stateOf(connection, timeUs),
      error: connection.error,
    })),
    waitingRequests: app.waiting.length,
    endedRequests: app.endedCounts,
    problem: describeProblem(app, timeUs),
    dnsTtlUs: dns.ttlUs,
    dns: endpointsOf(app.config).map((endpoint) => ({
      endpoint,
      instances: instancesOfEndpoint(dns.published, endpoint),
      cached:
        cachedAddress(app.addresses, endpoint, timeUs) ??
        cachedAddress(dns.cache, endpoint, timeUs),
    })),
  };
}
