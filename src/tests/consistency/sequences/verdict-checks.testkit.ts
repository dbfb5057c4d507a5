/**
 * Checks “survived” and “lost” against SELECTs. They run in a fork of the run at the end of each
 * recovery, before a later write can hide a loss. Only statements and replies are read, and no LSN.
 */
import { readOrderAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { seconds } from '../../../sim/engine/time.ts';
import type { Screen } from './driver.testkit.ts';

/** No screen uses this session. */
const SESSION = FIRST_CONSOLE_SESSION + 7;

interface OrderWrite {
  readonly id: number;
  readonly item: unknown;
}

function orderWriteOf(statement: Statement): OrderWrite | null {
  if (statement.kind !== 'update' || statement.table.table !== 'orders') return null;
  const [[where], [set]] = [statement.where, statement.set];
  return where?.is === '=' && 'value' in where && set?.column === 'item' && 'value' in set
    ? { id: Number(where.value), item: set.value }
    : null;
}

/** Returns an order's item, with the workload cut off from the writer. */
function selectItem(world: World, writer: string, id: number): unknown {
  const at = world.position;
  const from = world.actorIds().filter((actor) => actor.startsWith('app'));
  const select = { ...readOrderAct(id, writer), session: SESSION };
  const fork = world.fork([
    { at, act: { op: 'partition', from, to: [writer], on: true } },
    { at, act: select },
  ]);
  for (
    let event = fork.step();
    event && event.timeUs < at.timeUs + seconds(5);
    event = fork.step()
  ) {
    const { type, message } = event.envelope;
    if (type === 'REPLY' && message.session === SESSION && message.result?.kind === 'rows')
      return message.result.rows[0]?.[message.result.columns.indexOf('item')];
  }
  throw new Error('the recovered writer does not answer a SELECT');
}

/** What the clients of a run have written, and what they find after each recovery. */
class OrderAudit {
  hasLostCommit = false;
  /** For each order, whether the last write before the latest recovery could be read after it. */
  readonly hasSurvived = new Map<number, boolean>();
  readonly #latest = new Map<number, unknown>();
  readonly #committed = new Map<number, unknown>();
  /** A write without a confirmation may survive or not. */
  readonly #unconfirmed = new Set<OrderWrite>();
  readonly #openWrites = new Map<number | null, readonly OrderWrite[]>();

  observe({ envelope, notes }: AuroraEvent, world: World): void {
    if (envelope.type === 'QUERY' && notes.some(({ type }) => type === 'statement'))
      this.#onStatement(envelope.message.session, envelope.message.statement);
    for (const note of notes) {
      if (note.type === 'commit-returned') this.#onCommit(note.session);
      if (note.type === 'volume-opened') this.#readOrders(world, note.instance);
    }
  }

  #onStatement(session: number, statement: Statement): void {
    const write = orderWriteOf(statement);
    if (!write) return;
    this.#latest.set(write.id, write.item);
    this.#unconfirmed.add(write);
    this.#openWrites.set(session, [...(this.#openWrites.get(session) ?? []), write]);
  }

  #onCommit(session: number | null): void {
    for (const write of this.#openWrites.get(session) ?? []) {
      this.#committed.set(write.id, write.item);
      this.#unconfirmed.delete(write);
    }
    this.#openWrites.delete(session);
  }

  #readOrders(world: World, writer: string): void {
    for (const [id, written] of this.#latest) {
      const item = selectItem(world, writer, id);
      const isUnconfirmed = [...this.#unconfirmed].some(
        (each) => each.id === id && each.item === item,
      );
      if (item !== (this.#committed.get(id) ?? item) && !isUnconfirmed) this.hasLostCommit = true;
      if (isUnconfirmed) this.#committed.delete(id);
      this.hasSurvived.set(id, item === written);
    }
    this.#unconfirmed.clear();
    this.#openWrites.clear();
  }
}

/** Each run's replay continues from the last screen, because playback checks many in a row. */
const replays = new WeakMap<Run, { readonly world: World; readonly audit: OrderAudit }>();

function auditOf({ run, view }: Screen): OrderAudit {
  const { events } = view.counters;
  const earlier = replays.get(run);
  const { world, audit } =
    earlier && earlier.world.count <= events
      ? earlier
      : { world: createWorld(run), audit: new OrderAudit() };
  replays.set(run, { world, audit });
  while (world.count < events) audit.observe(world.step()!, world);
  return audit;
}

/** The audit reads when a writer opens, so it cannot judge a loss that is reported before then. */
const claimsLoss = ({ headline, view }: Screen): boolean =>
  /^(?!No )\w+ commits? (is|are) lost/.test(headline) &&
  view.instances.some(({ role, state }) => role === 'writer' && state === 'open');

/** Yields each verdict in the caption that a SELECT contradicts. */
export function* findFalseVerdicts(screen: Screen): Iterable<string> {
  const { headline, detail, description, kind, view } = screen;
  if (view.volume.ranges.length === 0 || !['first screen', 'question'].includes(kind)) return;
  const caption = `${headline} ${detail}`;
  const deniesLoss = /(no commit(ted write)?|nothing) (is|was) lost/i.test(caption);
  if (deniesLoss && auditOf(screen).hasLostCommit) yield caption;
  if (claimsLoss(screen) && !auditOf(screen).hasLostCommit) yield caption;
  const verdict = /The (?:committed )?(?:write|commit) (survived|.*(?:lost|discarded))/.exec(
    headline,
  )?.[1];
  const id = /follows order #?(\d+)/.exec(description)?.[1];
  if (verdict && auditOf(screen).hasSurvived.get(Number(id)) === (verdict !== 'survived'))
    yield caption;
}
