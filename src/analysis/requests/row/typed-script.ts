/** Follows the writes and reads of a script that the user has submitted, until they have an outcome. */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act, SqlAct } from '../../../sim/aurora/intervention.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { Position } from '../../../sim/engine/time.ts';
import {
  type LastSent,
  lastSentOf,
  matchReply,
  nothingSent,
  withLastSent,
} from '../../events/reply-matcher.ts';
import { positionOf } from '../../events/step.ts';
import { followWrite, startWrite, type WriteLifecycle } from '../write/write-lifecycle.ts';
import { isRowStatement } from './locate-row.ts';
import { followRowRead, type RowRead, startRowRead } from './row-read.ts';

export interface TypedScript {
  readonly act: SqlAct;
  /** The latest of the script's statements to reach an instance. */
  readonly current: Statement | null;
  readonly lastSent: LastSent;
  /** The script's latest write, and the latest SELECT after that. */
  readonly write: WriteLifecycle | null;
  readonly select: RowRead | null;
  /** The write before `write`, which takes its place again if that changes nothing. */
  readonly previous: WriteLifecycle | null;
  /** The position of the last reply, or null until then. A later COMMIT or ROLLBACK moves it. */
  readonly endedAt: Position | null;
  /** The last event to follow, which is not known until the last reply. */
  readonly lastCount: number;
  readonly isFinished: boolean;
}

/** Reading can mean recomputing events, so a transaction that stays open is followed only this far. */
const MAX_OPEN_EVENTS = 50_000;

/** True for a user's script that reads or writes rows. */
export const isTypedScript = (act: Act): act is SqlAct =>
  act.op === 'sql' &&
  isConsoleSession(act.session) &&
  act.text !== '' &&
  act.statements.some(isRowStatement);

/** True if a write matched no row, failed or was rolled back. A lost connection leaves that open. */
export const hasChangedNothing = ({ reply, isConfirmed }: WriteLifecycle): boolean =>
  !!reply && !reply.lost && !isConfirmed;

export function startTypedScript({ envelope }: AuroraEvent): TypedScript | null {
  if (envelope.type !== 'INTERVENTION') return null;
  const { act } = envelope.message.intervention;
  return isTypedScript(act)
    ? {
        act,
        current: null,
        lastSent: nothingSent(act.session),
        write: null,
        select: null,
        previous: null,
        endedAt: null,
        lastCount: Infinity,
        isFinished: false,
      }
    : null;
}

function endsScript({ act, current, lastSent }: TypedScript, event: AuroraEvent): boolean {
  const reply = current && matchReply(lastSent, event);
  return !!reply && (reply.problem !== null || current === act.statements.at(-1));
}

function withNextStatement(script: TypedScript, event: AuroraEvent): TypedScript | null {
  const { envelope } = event;
  if (envelope.type !== 'QUERY') return null;
  const { statement: current, session } = envelope.message;
  const isOwn = session === script.act.session && script.act.statements.includes(current);
  if (!isOwn || current === script.current) return null;
  const next = { ...script, current, lastSent: lastSentOf(envelope.message, envelope.to) };
  const write = startWrite(event);
  const earlier = script.write && followWrite(script.write, event);
  if (write) return { ...next, write, select: null, previous: earlier };
  return { ...next, write: earlier, select: startRowRead(event) ?? script.select };
}

function withPrevious(script: TypedScript, event: AuroraEvent): TypedScript {
  const previous = script.previous && followWrite(script.previous, event);
  if (!previous || !script.write) return script;
  if (hasChangedNothing(followWrite(script.write, event)) && !hasChangedNothing(previous))
    return { ...script, write: script.previous, previous: null };
  return previous === script.previous ? script : { ...script, previous };
}

/** Applies an event to one script. Returns the same object if the event does not concern it. */
export function followTypedScript(before: TypedScript, event: AuroraEvent): TypedScript {
  if (before.isFinished) return before;
  const script = withPrevious(before, event);
  const next = withNextStatement(script, event);
  if (next) return next;
  const write = script.write && followWrite(script.write, event);
  const select = script.select && followRowRead(script.select, event);
  const isOpen = !!write && write.txn !== null && write.reply === null;
  if (script.endedAt ? !isOpen : endsScript(script, event)) {
    const end = { endedAt: positionOf(event), lastCount: event.count + MAX_OPEN_EVENTS };
    return { ...script, write, select, ...end, isFinished: !isOpen };
  }
  if (event.count >= script.lastCount) return { ...script, isFinished: true };
  const isSame = write === script.write && select === script.select;
  return withLastSent(isSame ? script : { ...script, write, select }, event);
}
