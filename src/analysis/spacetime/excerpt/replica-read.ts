/** Finds the workload's read that shows an entry about a replica: the one that failed, or its first. */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { engineHasRule } from '../../../sim/aurora/settings/engine-version.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { PageNo, SessionId } from '../../../sim/database/ids.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import { ownStop, type Replay, replay, type Scope, sqlOf, targetsOf } from './scope.ts';

/** A read that a fault breaks off can have been sent a little earlier. */
const LOOKBACK_US = millis(20);
/** The driver retries well within this time, unless no other instance is left. */
const MAX_RETRY_US = millis(200);
/** Without any instance that can read, the attempts repeat for as long as the outage lasts. */
const MAX_ATTEMPTS = 4;

export interface ReadAttempt {
  readonly instance: string;
  readonly session: SessionId;
  readonly sentUs: Micros;
  /** The pages that the instance received meanwhile, each with the copy that sent it. */
  readonly pages: { readonly page: PageNo; readonly segment: SegmentId; readonly atUs: Micros }[];
  end?: { readonly atUs: Micros; readonly hasFailed: boolean };
}

export class ReplicaRead {
  readonly #statement: Statement;
  readonly attempts: [ReadAttempt, ...ReadAttempt[]];
  readonly orders = new Set<number>();

  constructor(statement: Statement, attempt: ReadAttempt, order: number) {
    this.#statement = statement;
    this.attempts = [attempt];
    this.orders.add(order);
  }

  get last(): ReadAttempt {
    return this.attempts.at(-1) ?? this.attempts[0];
  }

  isOverAt(us: Micros): boolean {
    const { end } = this.last;
    return !!end && (!end.hasFailed || us > end.atUs + MAX_RETRY_US);
  }

  read(event: AuroraEvent): void {
    if (!this.last.end) this.#followAttempt(event);
    if (this.attempts.length === MAX_ATTEMPTS) return;
    for (const { statement, attempt, order } of readsSentIn(event)) {
      if (statement !== this.#statement || !this.last.end) continue;
      this.attempts.push(attempt);
      this.orders.add(order);
    }
  }

  #followAttempt({ envelope, sent, timeUs: atUs }: AuroraEvent): void {
    const { last, orders } = this;
    const { message, to, lost, order } = envelope;
    if (to === last.instance)
      for (const each of sent) if (each.type === 'READ_PAGE') orders.add(each.order);
    if (lost !== null) return;
    if (message.type === 'PAGE' && to === last.instance) {
      last.pages.push({ page: message.page.no, segment: message.segment, atUs });
      orders.add(order);
    } else if (message.type === 'REPLY' && message.session === last.session) {
      last.end = { atUs, hasFailed: message.problem !== null };
      orders.add(order);
    }
  }
}

const readsSentIn = ({ sent }: AuroraEvent) =>
  sent.flatMap(({ message, to: instance, sentUs, order }) => {
    if (message.type !== 'QUERY' || message.statement.kind !== 'select') return [];
    const { statement, session } = message;
    const attempt: ReadAttempt = { instance, session, sentUs, pages: [] };
    return isConsoleSession(session) ? [] : { statement, attempt, order };
  });

/** Returns the replicas that an action started or hit, unless its picture is about something else. */
export function replicasOf(scope: Scope): readonly string[] {
  const { account, entry, source } = scope;
  const { engine } = source.run().scenario.config;
  if (!engineHasRule(engine, 'reads follow the open replicas')) return [];
  if (!entry.action || sqlOf(entry) || ownStop(scope)) return [];
  const targets = targetsOf(entry);
  const started = entry.starts?.map(({ machine }) => machine) ?? [];
  // A killed writer can be a replica by the end of its span.
  const roleUs = started.length > 0 ? entry.span.toUs : Math.max(0, entry.at.timeUs - 1);
  const replicas = account.machines.filter(
    ({ id, spans }) =>
      (started.length > 0 ? started : targets).includes(id) &&
      spans.findLast(({ fromUs }) => fromUs <= roleUs)?.role === 'replica',
  );
  if (started.length === 0) return replicas.map(({ id }) => id);
  // A zone's picture is about its storage nodes. Of several new replicas, the newest stands for all.
  return replicas.length < started.length ? [] : started.slice(-1);
}

/** Follows the reads at some replicas, until it has the first after a start, or the first that fails. */
function* searchReads(scope: Scope, replicas: readonly string[], isStart: boolean) {
  const actUs = scope.entry.at.timeUs;
  let reads: ReplicaRead[] = [];
  let isAvoided = false;
  const findShown = () => reads.find(({ attempts }) => isStart || attempts[0].end?.hasFailed);
  yield* replay(scope, actUs - (isStart ? 0 : LOOKBACK_US), (event) => {
    for (const read of reads) read.read(event);
    const shown = findShown();
    if (shown) return shown.isOverAt(event.timeUs);
    // If the replica answers a later read, or the driver avoids it, the fault fails none.
    if (reads.some(({ last }) => last.end && last.sentUs > actUs)) return true;
    const begun = readsSentIn(event)
      .filter(({ attempt }) => replicas.includes(attempt.instance))
      .map(({ statement, attempt, order }) => new ReplicaRead(statement, attempt, order));
    reads = [...reads.filter(({ last }) => !last.end), ...begun];
    const targets = event.notes.findLast((note) => note.type === 'read-targets')?.replicas;
    if (targets) isAvoided = !targets.some((id) => replicas.includes(id));
    return isAvoided && !isStart && reads.length === 0;
  });
  return findShown();
}

export function* findReplicaRead(scope: Scope): Replay<ReplicaRead | undefined> {
  const replicas = replicasOf(scope);
  if (replicas.length === 0) return undefined;
  const { at, starts } = scope.entry;
  const isStart = !!starts?.length;
  const { instances } = buildClusterView(yield* replay(scope, at.timeUs, () => true));
  if (!instances.some(({ id, readShare }) => readShare && (isStart || replicas.includes(id))))
    return undefined;
  return yield* searchReads(scope, replicas, isStart);
}
