/**
 * The state of an application that uses the cluster through ordinary connection pools. Unlike the
 * clients in `../client`, it does not follow a failover unless its settings make it do so.
 *
 * `application-chart.ts` holds the state machine. `requests.ts` runs requests on the connections
 * that `pool.ts` opens and closes. Addresses come from `dns.ts` or from `topology-driver.ts`.
 * `application-model.ts` adds these actors to the cluster's model.
 */
import type { SessionId } from '../../database/ids.ts';
import { FIRST_POOL_SESSION } from '../../database/statements/connections.ts';
import { printStatement } from '../../database/statements/print-statement.ts';
import type { Statement } from '../../database/statements/statement.ts';
import { type ActorId, type Delivery, type Effect, type Rule, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryMessage } from '../messages/messages.ts';
import { QUIT } from '../messages/quit.ts';
import type { ApplicationConfig, Endpoint } from '../settings/application-config.ts';
import type { EngineVersion } from '../settings/engine-version.ts';
import { INITIAL_WRITER_ID } from '../volume/topology.ts';
import type { AddressCache } from './address-cache.ts';

export interface Request {
  readonly id: number;
  readonly stage: 'write' | 'read';
  readonly retries: number;
  /** When the request last started to wait for a connection. */
  readonly sinceUs: Micros;
}

/** A session on an instance. Every new connection gets a new session ID. */
export interface Socket {
  readonly instance: ActorId;
  readonly session: SessionId;
}

/** One slot of a pool. A `closed` slot is waiting to try again. */
export interface Connection {
  readonly slot: number;
  readonly endpoint: Endpoint;
  readonly phase: 'closed' | 'resolving' | 'connecting' | 'configuring' | 'idle' | 'busy';
  /** When the phase began. */
  readonly sinceUs: Micros;
  readonly socket: Socket | null;
  readonly request: Request | null;
  /** True if the connection reached its maximum lifetime while it was in use. */
  readonly isExpired: boolean;
  /** The MySQL error number of the last statement or connection attempt, if it failed. */
  readonly error: number | null;
  /** The instances that the slot has failed to connect to since it was last open. */
  readonly unreachable: readonly ActorId[];
}

/** A connection that a topology-aware driver uses to check an instance. */
export interface Monitor extends Socket {
  /** When the unanswered probe was sent, or null if there is none. */
  readonly probedUs: Micros | null;
  /** The number of consecutive probes that got no reply. */
  readonly misses: number;
}

/** What a topology-aware driver has found out about the cluster. */
interface Topology {
  /** Null while the driver is looking for the writer. */
  readonly writer: ActorId | null;
  readonly instances: readonly ActorId[];
  readonly refreshedUs: Micros;
  readonly monitors: readonly Monitor[];
  /** The number of reader connections opened so far, for round-robin balancing. */
  readonly readerTurn: number;
}

export interface ApplicationInput {
  readonly config: ApplicationConfig;
  readonly engine: EngineVersion;
}

export interface Application extends ApplicationInput {
  readonly connections: readonly Connection[];
  /** The requests that need a connection, oldest first. */
  readonly waiting: readonly Request[];
  /** The requests that are pausing before a retry or before their read. */
  readonly paused: readonly Request[];
  readonly addresses: AddressCache;
  readonly topology: Topology;
  /** The sockets that were open when their instance became unreachable. */
  readonly stranded: readonly Socket[];
  readonly requestCount: number;
  /** The number of requests that have ended, by outcome. */
  readonly endedCounts: Readonly<Record<'succeeded' | 'failed' | 'stale', number>>;
  /** The last request that failed or was stale. */
  readonly lastProblem: { readonly ending: 'failed' | 'stale'; readonly atUs: Micros } | null;
  readonly insertCount: number;
  readonly nextSession: SessionId;
}

/** Returns the endpoints that the application's requests use. Each has its own pool. */
export function endpointsOf({
  request,
  writeEndpoint,
  readEndpoint,
}: ApplicationConfig): readonly Endpoint[] {
  if (request === 'read') return [readEndpoint];
  const usesBoth = request === 'update-then-read' && readEndpoint !== writeEndpoint;
  return usesBoth ? [writeEndpoint, readEndpoint] : [writeEndpoint];
}

export const newApplication = ({ config, engine }: ApplicationInput): Application => ({
  config,
  engine,
  connections: endpointsOf(config)
    .flatMap((endpoint) => Array.from({ length: config.poolSize }, () => endpoint))
    .map((endpoint, slot) => ({
      slot,
      endpoint,
      phase: 'closed',
      sinceUs: 0,
      socket: null,
      request: null,
      isExpired: false,
      error: null,
      unreachable: [],
    })),
  waiting: [],
  paused: [],
  addresses: {},
  // The driver's connection URL leads to the initial writer, which lists the other instances.
  topology: {
    writer: null,
    instances: [INITIAL_WRITER_ID],
    refreshedUs: 0,
    monitors: [],
    readerTurn: 0,
  },
  stranded: [],
  requestCount: 0,
  endedCounts: { succeeded: 0, failed: 0, stale: 0 },
  lastProblem: null,
  insertCount: 0,
  nextSession: FIRST_POOL_SESSION,
});

/** The handling of one event: a private copy of the state, and the effects so far. */
export interface Step {
  readonly app: Mutable<Application>;
  readonly effects: Effect[];
  readonly atUs: Micros;
  readonly random: number;
}

export type Handler<D extends Delivery> = (
  step: Step,
  message: D['message'],
  from: ActorId,
) => void;

/** Turns a function that updates a `Step` into a pure rule. */
export const stepRule =
  <D extends Delivery>(handle: Handler<D>): Rule<Application, D> =>
  (application, { message, from, atUs, random }) => {
    const step: Step = { app: { ...application }, effects: [], atUs, random };
    handle(step, message, from);
    return [step.app, step.effects];
  };

/** Moves a connection to a new phase, and returns the updated connection. */
export function enterPhase(
  { app, atUs }: Step,
  connection: Connection,
  phase: Connection['phase'],
  changes: Partial<Connection> = {},
): Connection {
  const next = { ...connection, phase, sinceUs: atUs, ...changes };
  app.connections = app.connections.with(connection.slot, next);
  return next;
}

export const openSocketsOf = ({ connections, topology }: Application): readonly Socket[] => [
  ...connections.flatMap(({ socket }) => socket ?? []),
  ...topology.monitors,
];

/** Opens a socket to an instance by sending its first statement. */
export function openSocket(step: Step, instance: ActorId, statement: Statement): Socket {
  const socket = { instance, session: step.app.nextSession++ };
  sendStatement(step, socket, statement, true);
  return socket;
}

export function sendStatement(
  { effects }: Step,
  { instance, session }: Socket,
  statement: Statement,
  begins = false,
): void {
  const text = printStatement(statement);
  const query: QueryMessage = { type: 'QUERY', session, begins, statement, text };
  effects.push(send(instance, query));
}

/** Ends a session on its instance. The instance does not reply. */
export const closeSocket = (step: Step, socket: Socket): void => sendStatement(step, socket, QUIT);
