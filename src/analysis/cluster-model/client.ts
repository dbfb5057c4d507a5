import { findInstanceView, isNodeReachable } from '../../status/components/nodes.ts';
import { groupQuorumStatus } from '../history/group-status.ts';
import { hasLostWriter, type WriteLifecycle } from '../history/write-lifecycle.ts';
import type { Context } from './context.ts';
import type { ClientModel } from './model.ts';

type ClientStatus = Pick<ClientModel, 'state' | 'statement' | 'wordings'>;

const IDLE: ClientStatus = { state: 'idle', statement: '', wordings: [] };
const waiting = (statement = '', label = 'waiting'): ClientStatus => ({
  state: 'waiting',
  statement,
  wordings: [label],
});

/** Shortens a statement to its verb and table: `UPDATE shop.orders SET …` becomes `UPDATE orders`. */
function abbreviate(statement: string): string {
  const [verb = ''] = statement.split(' ');
  const table = /(?:UPDATE|INTO|FROM)\s+(?:\w+\.)?(\w+)/i.exec(statement)?.[1] ?? '';
  return `${verb} ${table}`.trim();
}

function writeStatus({ view, isFollowingWrite }: Context, write: WriteLifecycle): ClientStatus {
  const { stages, sinceUs, reply, text } = write;
  if (isFollowingWrite && reply?.problem)
    return {
      state: 'failed',
      statement: '',
      wordings: reply.lost ? ['connection lost', 'error'] : ['error'],
    };
  const answered = stages[4];
  if (answered) {
    const latency = `${((answered.timeUs - sinceUs) / 1_000).toFixed(2)} ms`;
    return {
      state: 'committed',
      statement: '',
      wordings: [`committed in ${latency}`, 'committed'],
    };
  }
  // A write that ended in an error never reaches its last stage.
  const isOver =
    reply !== null ||
    (!view.application && view.clients.every(({ waitingSinceUs }) => waitingSinceUs === null));
  return isOver ? IDLE : waiting(abbreviate(text));
}

/** Under load, single writes pass too quickly to read, so the status sums them up. */
function workStatus(context: Context): ClientStatus {
  const { view, group, write, lsnsPerColumn } = context;
  const { isWriteStalled } = groupQuorumStatus(view, group, write);
  const isBlocked = !group.writesOk || isWriteStalled;
  if (lsnsPerColumn > 1 && !isBlocked) return { ...IDLE, wordings: ['committing'] };
  // A write that has waited for minutes is older than the events that are searched.
  const isWaiting = isBlocked && view.clients.some(({ waitingSinceUs }) => waitingSinceUs !== null);
  const status = write ? writeStatus(context, write) : isWaiting ? waiting() : IDLE;
  const lacksQuorum = status.state === 'waiting' && isWriteStalled && !group.writesOk;
  return lacksQuorum ? { ...status, wordings: ['waiting, no quorum', 'waiting'] } : status;
}

function clientStatus(context: Context, isConnected: boolean): ClientStatus {
  const { view, page, options, isFollowingWrite } = context;
  if (options.follows === 'read') return page && page.stages.length < 4 ? waiting('SELECT') : IDLE;
  if (view.application?.problem && !isFollowingWrite) return waiting();
  const own = workStatus(context);
  if (isConnected) return own;
  const reason = context.writer?.state === 'recovering' ? 'waiting' : 'no writer';
  if (!isFollowingWrite || own === IDLE) return waiting('', reason);
  // A check mark next to an unreachable writer would claim that it still commits.
  return own.state === 'committed' ? { ...own, state: 'idle' } : own;
}

export function deriveClient(context: Context): ClientModel | null {
  const { view, writer, write, page, options, hides, isFollowingWrite } = context;
  if (hides('client') || hides('instances')) return null;
  // The client of a followed write is still drawn beside its original writer after that has failed.
  const hasLost = isFollowingWrite && write?.isAccepted === true && hasLostWriter(write);
  const ownId = options.follows === 'read' ? page?.instance : hasLost ? write.instance : undefined;
  const instance = findInstanceView(view, ownId ?? null) ?? writer;
  if (!instance) return null;
  const isConnected = isNodeReachable(instance) && !hasLost;
  return { ...clientStatus(context, isConnected), instanceId: instance.id, isConnected };
}
