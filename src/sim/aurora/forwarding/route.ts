import { isReadStatement } from '../../database/reads/read.ts';
import type { Statement } from '../../database/statements/statement.ts';
import type { Forwarder } from '../replica/forwarder-state.ts';
import type { ReplicaSession } from '../replica/replica.ts';

/** Where a statement of a session that forwards is run: `read` is here too, once the level allows it. */
type Route =
  | { readonly to: 'here' | 'read' }
  | { readonly to: 'writer'; readonly statement: Statement }
  | { readonly to: 'nobody'; readonly problem: string };

export const ONLY_REPEATABLE =
  'Write forwarding requires REPEATABLE READ. It does not work with READ COMMITTED.';
const NO_SAVEPOINTS =
  'Savepoints are not supported with write forwarding: use the writer endpoint.';
const NO_DEFINITIONS = 'DDL statements are not forwarded: send this one to the writer endpoint.';
const READ_ONLY = 'Cannot forward writes in a READ ONLY transaction: COMMIT or ROLLBACK first.';

const HERE: Route = { to: 'here' };
const READ: Route = { to: 'read' };
const refused = (problem: string): Route => ({ to: 'nobody', problem });

/** Changes of rows and locking reads are forwarded, whole (AWS documentation: Write forwarding). */
export function routeOf(
  statement: Statement,
  session: ReplicaSession,
  forwarder: Forwarder,
): Route {
  switch (statement.kind) {
    case 'select':
      return statement.lock ? toWriter(statement, session, forwarder) : READ;
    case 'insert':
    case 'update':
    case 'delete':
      return toWriter(statement, session, forwarder);
    case 'begin':
      return ofBegin(statement.snapshot === true, forwarder);
    case 'commit':
    case 'rollback':
      return forwarder.open ? { to: 'writer', statement } : HERE;
    case 'set-isolation':
      return statement.level === 'repeatable-read' ? HERE : refused(ONLY_REPEATABLE);
    case 'savepoint':
    case 'rollback-to':
    case 'release-savepoint':
      return refused(NO_SAVEPOINTS);
    case 'values':
    case 'set-lock-wait':
    case 'set-read-committed':
      return HERE;
    default:
      return isReadStatement(statement) ? READ : refused(NO_DEFINITIONS);
  }
}

/** As at the writer, BEGIN commits what is open. */
function ofBegin(takesView: boolean, { open }: Forwarder): Route {
  if (open) return { to: 'writer', statement: { kind: 'commit' } };
  return takesView ? READ : HERE;
}

function toWriter(
  statement: Extract<Statement, { readonly kind: 'select' | 'insert' | 'update' | 'delete' }>,
  { txn, database }: ReplicaSession,
  { readOnly }: Forwarder,
): Route {
  if (txn !== null && readOnly) return refused(READ_ONLY);
  // The writer knows nothing of a USE at the replica.
  const table = { ...statement.table, database: statement.table.database ?? database };
  return { to: 'writer', statement: { ...statement, table } };
}
