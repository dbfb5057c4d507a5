/** Answers the acts that give the database work to do. */

import type { ActOf } from '../../../scenario/acts/act-families.ts';
import { clientOfSession } from '../../../sim/database/statements/connections.ts';
import { claimStates, findInstanceView, isUp } from '../../../status/components/nodes.ts';
import { formatCount, spellCount } from '../../../text/format.ts';
import type { PartId } from '../../../text/subject.ts';
import { isFindingWriter } from '../healing/long-wait.ts';
import { type Answer, type Answerers, type AnswerFacts, nameOf } from './answer.ts';

const WRITE_PATH: readonly PartId[] = ['client', 'count', 'logs', 'messages:redo', 'messages:ack'];

function writeAnswer({ count }: ActOf<'write'>, { view, before }: AnswerFacts): Answer {
  const commits = view.counters.commits - before().counters.commits;
  const committed =
    commits > 0 ? spellCount(commits, 'transaction has', 'transactions have') : 'nothing has';
  return {
    id: 'write',
    result: `Sent ${spellCount(count, 'write')}`,
    detail: `A write commits once a write quorum has its redo records. Since then, ${committed} committed.`,
    claim: {},
    parts: WRITE_PATH,
  };
}

function readAnswer({ target }: ActOf<'read'>, { view }: AnswerFacts): Answer {
  const instance = findInstanceView(view, target);
  const canServe = !instance || isUp(instance);
  return {
    id: 'read',
    result: `Sent a read${instance ? ` to ${nameOf(view, target)}` : ''}`,
    effect: canServe ? 'it needs no quorum' : 'it is not running',
    detail: 'A running instance reads a page from its buffer cache, or else from one storage node.',
    claim: claimStates(instance ? [instance] : []),
    parts: [instance ? `machine:${target}` : 'client', 'messages:read'],
  };
}

function sqlAnswer({ session }: ActOf<'sql'>, { view }: AnswerFacts): Answer {
  const client = view.clients.find(({ id }) => id === clientOfSession(session));
  const base = { claim: {}, parts: WRITE_PATH };
  if (client && isFindingWriter(client, view))
    return {
      id: 'sql-reconnecting',
      result: 'The SQL must find the new writer',
      detail: 'Its connection was to the old writer, so the client has to reconnect.',
      claim: {},
      parts: ['client'],
    };
  if (client && (client.waitingSinceUs !== null || client.queued > 0))
    return {
      ...base,
      id: 'sql-running',
      result: 'The SQL is waiting for its reply',
      detail: 'The SQL tab shows what it waits for.',
    };
  return view.transactions.some((each) => each.session === session && each.state === 'active')
    ? {
        ...base,
        id: 'sql-open',
        facts: ['open-transaction'],
        result: 'The transaction is still open',
        detail: 'It keeps its row locks until COMMIT or ROLLBACK.',
      }
    : {
        ...base,
        id: 'sql-answered',
        facts: ['sql-reply'],
        yieldsTo: ['survived'],
        result: 'The SQL has its reply',
        detail: 'The SQL tab shows it.',
      };
}

export const REQUEST_ANSWERS = {
  write: writeAnswer,
  read: readAnswer,
  sql: sqlAnswer,
  records: ({ groups }, { view: { volume } }) => ({
    id: 'records',
    result: `Sent ${spellCount(groups.length, 'redo record')}`,
    detail: `A mini-transaction becomes durable as a whole. The durable LSN (VDL) is ${volume.vdl}.`,
    claim: {},
    parts: ['logs', 'count', 'messages:redo', 'messages:ack'],
  }),
  workload: ({ workload: { on, perSecond } }) => ({
    id: 'workload',
    result: `The workload is ${on ? 'on' : 'off'}`,
    detail: on
      ? `Its clients try ${formatCount(perSecond, 'transaction')} per simulated second.`
      : 'Its clients start no new transactions. Storage goes on with its background work.',
    claim: {},
    parts: WRITE_PATH,
  }),
  'reserve-row': ({ id }) => ({
    id: 'row-reserved',
    result: 'One row is reserved',
    detail: `The workload leaves order ${id} alone.`,
    claim: {},
    parts: ['client'],
  }),
} satisfies Partial<Answerers>;
