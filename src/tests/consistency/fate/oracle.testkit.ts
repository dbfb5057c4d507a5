/** What has become of the reader's word, from a simulation of its own. It uses nothing in `analysis`. */

import type { WrittenWord } from '../../../scenario/acts/written-words.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { currentMembership } from '../../../sim/aurora/control/repair-state.ts';
import type { QueryReply } from '../../../sim/aurora/messages/messages.ts';
import { sqlAct } from '../../../sim/aurora/script-builders.ts';
import {
  getControlPlane,
  getInstance,
  getSegment,
  getStorageNode,
  instanceIds,
  type World,
} from '../../../sim/aurora/view/view-actors.ts';
import { membersOf } from '../../../sim/aurora/volume/membership.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { type Position, seconds } from '../../../sim/engine/time.ts';
import { isTruncated } from '../claims/ledger.testkit.ts';
import { healed } from '../claims/probes.testkit.ts';
import { kill, restart } from '../claims/runs.testkit.ts';

export interface Truth {
  readonly client: 'waiting' | 'committed' | 'failed' | 'unknown';
  readonly storage:
    | 'unlogged'
    | 'open'
    | 'pending'
    | 'undecided'
    | 'durable'
    | 'recovered'
    | 'discarded'
    | 'destroyed';
  /** True once the writer has sent the confirmation, which may never arrive. */
  readonly isConfirmationSent: boolean;
  readonly txn: number | undefined;
  readonly group: number | undefined;
  /** The nodes whose disks have the row's record. They may be down. */
  readonly holders: readonly string[];
}

export const isSafe = ({ storage }: Truth) => storage === 'durable' || storage === 'recovered';
export const isGone = ({ storage }: Truth) => storage === 'discarded' || storage === 'destroyed';
export const isLoss = (truth: Truth) => truth.client === 'committed' && isGone(truth);

const PROBE_SESSION = FIRST_CONSOLE_SESSION + 5;

const disksOf = (world: World, group: number) =>
  membersOf(currentMembership(getControlPlane(world).context.repair, group))
    .map((id) => getSegment(world, id))
    .flatMap(({ state, context }) => (state === 'absent' ? [] : context));

export class Oracle {
  readonly world: World;
  readonly word: WrittenWord;
  #isSent = false;
  #client: Truth['client'] = 'waiting';
  /** The instance that has the statement, unless it has refused it. */
  #asked: string | null = null;
  #writer = '';
  readonly #records: LogRecord[] = [];
  #isConfirmationSent = false;
  #hasLostWriter = false;
  #hasSeenRecovery = false;
  #isReopened = false;

  constructor(run: Run, word: WrittenWord) {
    this.world = createWorld(run);
    this.word = word;
  }

  /** `run` may have gained acts since the last call, but only after the position reached then. */
  advance(run: Run, to: Position): Truth {
    const { world } = this;
    world.reschedule(run.interventions);
    while (world.hasEventBy(to)) this.#read(world.step()!);
    if (world.position.timeUs < to.timeUs) world.advanceClock(to.timeUs);
    const row = this.#records.find((record) => this.#hasWord(record));
    return {
      client: this.#client,
      storage: this.#storage(),
      isConfirmationSent: this.#isConfirmationSent,
      txn: row?.txn,
      group: row?.group,
      holders: row ? this.#disksWith(row).map(({ host }) => host) : [],
    };
  }

  #hasWord = ({ delta }: LogRecord): boolean =>
    delta.kind === 'put-row' && delta.row.values.includes(this.word.word);

  #isQuery = (message: AuroraEvent['envelope']['message']): boolean =>
    message.type === 'QUERY' && message.statement === this.word.statement;

  #read(event: AuroraEvent): void {
    const { notes, envelope, sent } = event;
    // The session may have sent an earlier word.
    this.#isSent ||= sent.some(({ message }) => this.#isQuery(message));
    if (!this.#isSent) return;
    this.#readWire(event);
    // Records that never leave the writer are on no wire and no disk.
    for (const note of notes)
      if (note.type === 'mtr-closed' && note.session === this.word.session && note.txn !== 0) {
        this.#writer = envelope.to;
        this.#records.push(...note.records);
      }
    if (this.#records.length > 0 && !this.#isReopened) this.#readInstances();
  }

  /** A reply does not name its statement, but a session runs one at a time. */
  #readWire({ envelope: { message, from, to, lost }, sent, accepted }: AuroraEvent): void {
    const { session } = this.word;
    const isAnswer = message.type === 'REPLY' && message.session === session && !lost && accepted;
    if (isAnswer && (from === this.#asked || from === to)) this.#readReply(message);
    for (const { message, to } of sent) {
      if (this.#isQuery(message)) this.#asked = to;
      if (message.type === 'REPLY' && message.session === session && message.commit)
        this.#isConfirmationSent = true;
    }
  }

  #readReply({ refused, commit, lost }: QueryReply): void {
    if (this.#client !== 'waiting') return;
    if (refused) this.#asked = null;
    else if (commit) this.#client = 'committed';
    else this.#client = lost && this.#asked ? 'unknown' : 'failed';
  }

  #readInstances(): void {
    for (const id of instanceIds(this.world)) {
      const { state, context } = getInstance(this.world, id);
      this.#hasSeenRecovery ||= state === 'recovering';
      this.#hasLostWriter ||= state === 'recovering' || (id === this.#writer && state !== 'open');
      if (this.#hasSeenRecovery && state === 'open' && context.role === 'writer')
        this.#isReopened ||= context.epoch > this.#records[0]!.epoch;
    }
  }

  /** A segment's SCL passes over the LSNs that a recovery has cut from its log. */
  #disksWith(record: LogRecord) {
    const { lsn, group } = record;
    const isCut = isTruncated(this.world, record);
    return disksOf(this.world, group).filter(({ scl, aboveGap, log }) =>
      [...aboveGap, ...(isCut ? log : [])].some((each) => each.lsn === lsn)
        ? true
        : !isCut && lsn <= scl,
    );
  }

  /** A broken rule can confirm a record that is still on its way to a disk. */
  #exists(record: LogRecord): boolean {
    const { world } = this;
    const disks = disksOf(world, record.group).filter(({ hydration }) => !hydration);
    const has = ({ records }: { records: readonly LogRecord[] }) => records.includes(record);
    return disks.some(
      (disk) =>
        this.#disksWith(record).includes(disk) ||
        world.pending.some(
          ({ message, to, lost }) =>
            to === disk.id && !lost && message.type === 'WRITE' && has(message),
        ) ||
        [...getStorageNode(world, disk.host).context.queue].some(
          ({ request: { job } }) => job.kind === 'write' && has(job.write),
        ),
    );
  }

  #storage(): Truth['storage'] {
    const records = this.#records;
    if (records.length === 0) return 'unlogged';
    if (records.some((record) => isTruncated(this.world, record))) return 'discarded';
    if (!records.some(({ kind }) => kind === 'commit')) return 'open';
    if (!this.#isConfirmationSent && !this.#isReopened)
      return this.#hasLostWriter ? 'undecided' : 'pending';
    if (!records.every((record) => this.#exists(record))) return 'destroyed';
    return this.#isReopened ? 'recovered' : 'durable';
  }

  /** Under a broken rule, a recovery that `select` interrupted could end differently the second time. */
  get isRecovering(): boolean {
    return instanceIds(this.world).some((id) => getInstance(this.world, id).state === 'recovering');
  }

  /**
   * Undoes every fault in a copy of the run, restarts every instance so that none has the row in its
   * memory, and selects the row. Returns whether it has the word, or null if there is no answer.
   */
  select(): boolean | null {
    const { table, where } = this.word.statement;
    const copy = healed(this.world);
    const instances = instanceIds(copy.world);
    copy.act(...instances.map(kill)).act(...instances.map(restart));
    const select = { kind: 'select', table, where, columns: 'all', limit: null } as const;
    copy.act(sqlAct(PROBE_SESSION, CLUSTER_ENDPOINT, select));
    let hasWord: boolean | null = null;
    copy.run(seconds(10), ({ envelope: { message } }) => {
      if (message.type !== 'REPLY' || message.session !== PROBE_SESSION) return false;
      if (message.result?.kind === 'rows')
        hasWord = message.result.rows.some((row) => row.includes(this.word.word));
      return !message.refused;
    });
    return hasWord;
  }
}
