/**
 * A topology-aware driver, modeled on the failover and host monitoring plugins of the AWS Advanced
 * JDBC Wrapper and using their default intervals. It asks the instances themselves which one is the
 * writer, so it does not wait for DNS.
 */
import { APPLICATION_ID } from '../../database/statements/connections.ts';
import type { Statement } from '../../database/statements/statement.ts';
import { type ActorId, arm, disarm, send } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import { millis, seconds } from '../../engine/time.ts';
import type { QueryReply } from '../messages/messages.ts';
import type { DnsAnswer, DnsQuery } from '../messages/messages-application.ts';
import { CLUSTER_ENDPOINT, DNS_ID } from '../volume/topology.ts';
import { closeSocket, type Monitor, openSocket, type Step, sendStatement } from './application.ts';
import { closeConnection, failConnectionAttempt, fillSlot } from './pool.ts';
import { abortStatement } from './requests.ts';
import { firstValueOf, LIST_INSTANCES, selectVariable } from './statements.ts';

/** How often the driver asks every instance for its role while it has no writer. */
const SEARCH_INTERVAL_US = millis(100);
const TOPOLOGY_REFRESH_US = seconds(30);
/** Host monitoring probes an instance once a statement has been waiting for it this long. */
const FIRST_PROBE_AFTER_US = seconds(30);
/** The time between two probes, after which an unanswered one counts as missed. */
const PROBE_INTERVAL_US = seconds(5);
/** The driver aborts an instance's statements when its third probe is due and two have been missed. */
const MAX_MISSED_PROBES = 2;

const CHECK_ROLE = selectVariable('innodb_read_only');
const RESOLVE_CLUSTER: DnsQuery = { type: 'DNS_QUERY', endpoint: CLUSTER_ENDPOINT };

function setMonitor({ app }: Step, instance: ActorId, monitor: Monitor | null): void {
  const others = app.topology.monitors.filter((each) => each.instance !== instance);
  app.topology = { ...app.topology, monitors: monitor ? [...others, monitor] : others };
}

const monitorOf = ({ app }: Step, instance: ActorId): Monitor | undefined =>
  app.topology.monitors.find((each) => each.instance === instance);

/**
 * Sends a statement on an instance's monitoring connection, unless an earlier probe may still be
 * answered. Returns the number of consecutive probes that the instance has missed.
 */
function probe(step: Step, instance: ActorId, statement: Statement): number {
  const { atUs } = step;
  const monitor = monitorOf(step, instance);
  if (monitor?.probedUs === null) {
    sendStatement(step, monitor, statement);
    setMonitor(step, instance, { ...monitor, probedUs: atUs });
    return 0;
  }
  if (monitor && atUs - monitor.probedUs < PROBE_INTERVAL_US) return monitor.misses;
  if (monitor) closeSocket(step, monitor);
  const misses = monitor ? monitor.misses + 1 : 0;
  setMonitor(step, instance, { ...openSocket(step, instance, statement), probedUs: atUs, misses });
  return misses;
}

/** Closes an instance's monitoring connection if a probe is waiting on it, and forgets its misses. */
export function closeUnansweredMonitor(step: Step, instance: ActorId): void {
  const monitor = monitorOf(step, instance);
  if (monitor && monitor.probedUs !== null) closeMonitor(step, monitor);
}

function closeMonitor(step: Step, monitor: Monitor): void {
  closeSocket(step, monitor);
  setMonitor(step, monitor.instance, null);
}

/** Makes the driver look for the writer, if it has just lost its connection to that instance. */
export function suspectWriter({ app, effects }: Step, instance: ActorId): void {
  if (instance !== app.topology.writer) return;
  app.topology = { ...app.topology, writer: null };
  effects.push(disarm('writer search'), send(APPLICATION_ID, signal('WRITER_LOST')));
}

/** Asks every known instance whether it is the writer. */
export function searchForWriter(step: Step): void {
  for (const instance of step.app.topology.instances) probe(step, instance, CHECK_ROLE);
  step.effects.push(arm('writer search', SEARCH_INTERVAL_US, signal('SEARCH_AGAIN')));
}

/** Includes the cluster endpoint's instance in the search, because it may be one that is new. */
export function learnInstance({ app }: Step, { instance }: DnsAnswer): void {
  const instances = [...new Set([...app.topology.instances, instance])];
  app.topology = { ...app.topology, instances };
}

export function scheduleHostMonitoring({ effects }: Step): void {
  effects.push(arm('monitor', PROBE_INTERVAL_US, signal('MONITOR_HOSTS')));
}

/**
 * Refreshes the topology when it is due, and probes the instances that statements are waiting for.
 * While no known instance is the writer, it also resolves the cluster endpoint.
 */
export function monitorHosts(step: Step): void {
  const { app, atUs, effects } = step;
  const { writer, refreshedUs } = app.topology;
  scheduleHostMonitoring(step);
  // Only the cluster endpoint can lead to a newly created writer.
  if (writer === null) effects.push(send(DNS_ID, RESOLVE_CLUSTER));
  const isRefreshDue = writer !== null && atUs - refreshedUs >= TOPOLOGY_REFRESH_US;
  if (isRefreshDue && probe(step, writer, LIST_INSTANCES) > 0) suspectWriter(step, writer);
  for (const connection of app.connections) {
    const { phase, sinceUs, socket } = connection;
    if (phase !== 'busy' || socket === null || atUs - sinceUs < FIRST_PROBE_AFTER_US) continue;
    // Probes that the search for the writer sent before host monitoring began do not count.
    const sent = Math.floor((atUs - sinceUs - FIRST_PROBE_AFTER_US) / PROBE_INTERVAL_US);
    if (Math.min(sent, probe(step, socket.instance, CHECK_ROLE)) >= MAX_MISSED_PROBES)
      abortConnectionsTo(step, socket.instance);
  }
}

function abortConnectionsTo(step: Step, instance: ActorId): void {
  suspectWriter(step, instance);
  for (const connection of step.app.connections)
    if (connection.phase === 'busy' && connection.socket?.instance === instance)
      abortStatement(step, connection, 'timed-out');
}

/** Handles the reply to a probe. An instance that is not read-only is asked for the topology. */
export function onProbeReply(step: Step, monitor: Monitor, reply: QueryReply): void {
  const { instance } = monitor;
  const { result, problem } = reply;
  if (problem !== null || result?.kind !== 'rows') {
    closeMonitor(step, monitor);
    suspectWriter(step, instance);
    return;
  }
  setMonitor(step, instance, { ...monitor, probedUs: null, misses: 0 });
  const isTopology = result.columns.length > 1;
  if (!isTopology) {
    if (firstValueOf(result) === 1) suspectWriter(step, instance);
    else if (step.app.topology.writer === null) probe(step, instance, LIST_INSTANCES);
  } else if (result.rows.some(([id, role]) => id === instance && role === 'MASTER_SESSION_ID')) {
    const instances = result.rows.map(([id]) => String(id));
    adoptTopology(step, instance, instances);
  } else suspectWriter(step, instance);
}

function adoptTopology(step: Step, writer: ActorId, listed: readonly ActorId[]): void {
  const { app, atUs, effects } = step;
  const wasSearching = app.topology.writer === null;
  // A new writer lists a reader only after it has attached, so keep the earlier ones until the next
  // regular refresh.
  const instances = wasSearching ? [...new Set([...listed, ...app.topology.instances])] : listed;
  app.topology = { ...app.topology, writer, instances, refreshedUs: atUs };
  if (!wasSearching) return;
  effects.push(disarm('writer search'), send(APPLICATION_ID, signal('WRITER_FOUND')));
  for (const connection of app.connections) {
    const { phase, endpoint, socket } = connection;
    const isMisdirected = endpoint === CLUSTER_ENDPOINT && socket?.instance !== writer;
    if (phase === 'resolving') fillSlot(step, connection);
    else if (isMisdirected && phase === 'idle') closeConnection(step, connection, 'replaced', null);
    else if (isMisdirected && phase === 'connecting') failConnectionAttempt(step, connection, true);
  }
}
