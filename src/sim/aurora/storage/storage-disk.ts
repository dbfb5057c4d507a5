import { appended, EMPTY } from '../../engine/containers/arrays.ts';
import { arm, type Effect, NO_EFFECTS, send } from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { DiskDoneMessage, DiskRequest } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import type { NodeRule } from './storage-node.ts';
import { cloneStorageNode, type QueuedDiskJob } from './storage-node.ts';

const DISK_TIMER = 'disk';
const BACKGROUND_TIMER = 'background';

/**
 * Background work is deferred while at least this many reads and writes are queued (protocol
 * choice).
 */
const BUSY_QUEUE_LENGTH = 4;
/** How long deferred background work waits before it checks the queue again. */
const DEFERRAL_RETRY_US = 5_000;
/** The longest that background work can be deferred (protocol choice). */
const MAX_DEFERRAL_US = 500_000;
/** The extra latency of each read or write while the node is throttling. */
const THROTTLE_DELAY_US = 2_000;

/**
 * Queues a job for the disk, which for a write is the start of storage step 2. Only the job at the
 * head of a queue has a timer.
 */
export const enqueueDiskJob: NodeRule<DiskRequest> = (node, { message, atUs }) => {
  const next = cloneStorageNode(node);
  const waiting: QueuedDiskJob = { request: message, sinceUs: atUs };
  if (message.job.kind === 'background') {
    next.background = appended(node.background, waiting);
    return [next, node.background.length === 0 ? [armBackgroundTimer()] : NO_EFFECTS];
  }
  next.queue = appended(node.queue, waiting);
  return [next, node.queue.length === 0 ? [armDiskTimer(message, node.throttling)] : NO_EFFECTS];
};

const armBackgroundTimer = (): Effect =>
  arm(BACKGROUND_TIMER, { table: 'persist' }, signal('BACKGROUND_READY'));

function armDiskTimer({ job }: DiskRequest, throttled: boolean): Effect {
  const table = job.kind === 'read' ? 'pageRead' : 'persist';
  const delay = throttled ? { table, extraUs: THROTTLE_DELAY_US } : { table };
  return arm(DISK_TIMER, delay, signal('DISK_READY'));
}

/** Completes the job at the head of the queue, notifies its segment and starts the next job. */
export const finishDiskJob: NodeRule<Signal<'DISK_READY'>> = (node, { atUs }) => {
  const head = node.queue[0];
  const following = node.queue[1];
  if (head === undefined) return [node, NO_EFFECTS];
  const next = cloneStorageNode(node);
  next.queue = following === undefined ? EMPTY : node.queue.slice(1);
  if (following === undefined) return [next, [sendDiskDone(head, atUs)]];
  return [next, [sendDiskDone(head, atUs), armDiskTimer(following.request, node.throttling)]];
};

function sendDiskDone({ request, sinceUs }: QueuedDiskJob, atUs: Micros): Effect {
  const message: DiskDoneMessage = { type: 'DISK_DONE', job: request.job, tookUs: atUs - sinceUs };
  return send(request.segment, message);
}

/**
 * Runs the next background job, or defers it if the disk is busy with reads and writes. Once a job
 * is overdue, the node throttles reads and writes until the backlog is cleared. To the writer, the
 * node then looks like one slow segment out of six (SIGMOD'17 §3.3).
 */
export const runBackgroundJob: NodeRule<Signal<'BACKGROUND_READY'>> = (node, { atUs }) => {
  const { id: host, queue, background } = node;
  const head = background[0];
  if (head === undefined) return [node, NO_EFFECTS];
  const busy = queue.length >= BUSY_QUEUE_LENGTH;
  const isOverdue = atUs - head.sinceUs >= MAX_DEFERRAL_US;
  const waiting = background.length;
  const next = cloneStorageNode(node);
  next.deferring = busy;
  const effects: Effect[] = [];
  if (busy && !node.deferring)
    effects.push(note({ type: 'background-deferred', host, waiting, queue: queue.length }));
  if (busy && !isOverdue && !node.throttling) {
    effects.push(arm(BACKGROUND_TIMER, DEFERRAL_RETRY_US, signal('BACKGROUND_READY')));
    return [next, effects];
  }
  next.background = background.slice(1);
  next.throttling = next.background.length > 0 && (node.throttling || (busy && isOverdue));
  if (next.throttling !== node.throttling)
    effects.push(note({ type: 'throttled', host, on: next.throttling, waiting: waiting - 1 }));
  effects.push(sendDiskDone(head, atUs));
  if (next.background.length > 0) effects.push(armBackgroundTimer());
  return [next, effects];
};
