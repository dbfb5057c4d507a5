import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import { staysAnnulled } from '../../sim/aurora/view/record-state.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn, Row } from '../../sim/database/ids.ts';
import { AppendLog } from '../../sim/engine/containers/append-log.ts';
import { appended } from '../../sim/engine/containers/arrays.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { recoverableLsn } from './disks.ts';

/** A transaction's last record in each protection group that it wrote to, and its last row there. */
type LastRecords = readonly (Pick<LogRecord, 'group' | 'lsn'> & {
  readonly row?: Row | undefined;
})[];

type RecordedRange = NoteOf<'range-recorded'>;

/** True if the first of `ranges` annuls the commit, and none of the others brings it back. */
const annuls = (ranges: readonly RecordedRange[], commit: LastRecords): boolean =>
  commit.some(({ lsn, group }) => staysAnnulled(ranges, lsn, group));

/** Counts the acknowledged commits that a recovery annulled, or that none could find any more. */
export class LostCommitCounter {
  /** The key has the instance too, because a replaced writer can use the new one's transaction IDs. */
  #open = new Map<string, LastRecords>();
  /** The commits that were acknowledged to a client, without the annulled ones. */
  #acked = AppendLog.empty<LastRecords>();
  #highestAckedLsns = new Map<GroupId, Lsn>();
  #ranges: readonly RecordedRange[] = [];
  /** The epoch in which each instance last opened the volume. */
  #epochs: Readonly<Record<ActorId, number>> = {};
  #annulled = AppendLog.empty<{ readonly commit: LastRecords; readonly by: RecordedRange }>();
  #issuedLsn = 0;
  /**
   * The latest LSN at the last change of a segment's state. No failure has touched a later record,
   * although a broken rule can acknowledge one that has yet to reach a disk.
   */
  #exposedLsn = 0;

  copy(): LostCommitCounter {
    const copy = new LostCommitCounter();
    copy.#open = new Map(this.#open);
    copy.#acked = this.#acked;
    copy.#highestAckedLsns = new Map(this.#highestAckedLsns);
    copy.#ranges = this.#ranges;
    copy.#epochs = this.#epochs;
    copy.#annulled = this.#annulled;
    copy.#issuedLsn = this.#issuedLsn;
    copy.#exposedLsn = this.#exposedLsn;
    return copy;
  }

  read({ notes, envelope: { to } }: AuroraEvent): void {
    for (const note of notes) this.#readNote(note, to);
  }

  #readNote(note: AuroraNote, to: ActorId): void {
    // Notes have many shapes, which makes each read of a property slow.
    const { type } = note;
    if (type === 'mtr-closed') this.#addRecords(`${to} ${note.txn}`, note.records);
    else if (type === 'commit-returned') this.#acknowledge(to, `${to} ${note.txn}`);
    else if (type === 'rolled-back') this.#open.delete(`${to} ${note.txn}`);
    else if (type === 'range-recorded') this.#truncate(note);
    else if (type === 'volume-opened') this.#openEpoch(to, note.epoch);
    else if (type === 'segment-state') this.#exposedLsn = this.#issuedLsn;
  }

  hasCommitIn(group: GroupId): boolean {
    return this.#highestAckedLsns.has(group);
  }

  /** True if an acknowledged record of the group is on no disk. */
  lacksRecords(world: World, group: GroupId): boolean {
    const needed = Math.min(this.#highestAckedLsns.get(group) ?? 0, this.#exposedLsn);
    return needed > 0 && recoverableLsn(world, group) < needed;
  }

  /** Returns the groups in which a disk may have failed while the last `count` commits waited. */
  exposedGroupsOfLast(count: number): readonly GroupId[] {
    const groups: GroupId[] = [];
    for (const commit of this.#acked.slice(this.#acked.length - count))
      for (const { group, lsn } of commit) if (lsn <= this.#exposedLsn) groups.push(group);
    return groups;
  }

  /** `world` is the simulation whose events were read. Only the disks of `groups` are examined. */
  count(world: World, groups?: Iterable<GroupId>): number {
    return this.#annulled.length + this.#findUnstored(world, groups).length;
  }

  /** Returns rows that the lost commits wrote, the latest last. */
  rows(world: World): readonly Row[] {
    const annulled = [...this.#annulled].map(({ commit }) => commit);
    return [...annulled, ...this.#findUnstored(world)].flat().flatMap(({ row }) => row ?? []);
  }

  #findUnstored(
    world: World,
    groups: Iterable<GroupId> = this.#highestAckedLsns.keys(),
  ): readonly LastRecords[] {
    const lacking = [...groups].filter((group) => this.lacksRecords(world, group));
    if (lacking.length === 0) return [];
    const storedLsns = new Map(lacking.map((group) => [group, recoverableLsn(world, group)]));
    const isMissing = (commit: LastRecords): boolean =>
      commit.some(({ lsn, group }) => lsn > (storedLsns.get(group) ?? Infinity));
    return this.#acked.slice(0).filter(isMissing);
  }

  #addRecords(key: string, records: readonly LogRecord[]): void {
    let last = this.#open.get(key) ?? [];
    for (const { group, lsn, delta } of records) {
      const index = last.findIndex((each) => each.group === group);
      const row = delta.kind === 'put-row' ? delta.row : last[index]?.row;
      last = appended(index < 0 ? last : last.toSpliced(index, 1), { group, lsn, row });
    }
    this.#open.set(key, last);
    this.#issuedLsn = Math.max(this.#issuedLsn, records.at(-1)?.lsn ?? 0);
  }

  #openEpoch(writer: ActorId, epoch: number): void {
    this.#epochs = { ...this.#epochs, [writer]: epoch };
    this.#open = new Map([...this.#open].filter(([key]) => !key.startsWith(`${writer} `)));
  }

  #acknowledge(writer: ActorId, key: string): void {
    const commit = this.#open.get(key) ?? [];
    this.#open.delete(key);
    // A writer that is not fenced can acknowledge a commit after its annulment.
    const later = this.#ranges.filter(({ epoch }) => epoch > (this.#epochs[writer] ?? 0));
    this.#keepUnlessAnnulled(commit, later);
  }

  #truncate(range: RecordedRange): void {
    this.#ranges = [...this.#ranges, range];
    const annulled = this.#annulled;
    this.#annulled = AppendLog.empty();
    for (const { commit, by } of annulled) this.#keepUnlessAnnulled(commit, [by, range]);
    const acked = this.#acked;
    const highest = [...this.#highestAckedLsns].map(([group, lsn]) => ({ group, lsn }));
    if (!annuls([range], highest)) return;
    this.#acked = AppendLog.empty();
    this.#highestAckedLsns.clear();
    for (const commit of acked) this.#keepUnlessAnnulled(commit, [range]);
  }

  #keepUnlessAnnulled(commit: LastRecords, ranges: readonly RecordedRange[]): void {
    const by = ranges.find((_, k) => annuls(ranges.slice(k), commit));
    if (by) {
      this.#annulled = this.#annulled.push({ commit, by });
      return;
    }
    this.#acked = this.#acked.push(commit);
    for (const { group, lsn } of commit)
      this.#highestAckedLsns.set(group, Math.max(lsn, this.#highestAckedLsns.get(group) ?? 0));
  }
}
