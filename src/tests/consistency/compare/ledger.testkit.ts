/** Works out what MySQL's machines hold from the events of a separate simulation, and never reads their state. */
import type { Page } from '../../../sim/database/pages/page.ts';
import { valuesOf } from '../../../sim/database/sorted-map.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';
import type { VolumeBlock, VolumeContents } from '../../../sim/mysql/blocks.ts';

type Sent = BaselineEvent['sent'][number];
type Records = Extract<VolumeBlock, { kind: 'redo' }>['records'];

class Disk {
  /** The blocks that have arrived, and wait to be stored. */
  queue: VolumeBlock[] = [];
  log: Records = [];
  checkpoint = 0;
  readonly pages = new Map<number, Page>();

  store(block: VolumeBlock): void {
    if (block.kind === 'redo') this.log = [...this.log, ...block.records];
    if (block.kind === 'page') this.pages.set(block.page.no, block.page);
    if (block.kind === 'checkpoint') this.checkpoint = Math.max(this.checkpoint, block.lsn);
    if (block.kind === 'erase') Object.assign(this, new Disk(), { queue: this.queue });
    if (block.kind === 'copy') this.#merge(block.store);
    this.log = this.log.filter(({ lsn }) => lsn > this.checkpoint).sort((a, b) => a.lsn - b.lsn);
  }

  #merge({ log, checkpoint, pages }: VolumeContents): void {
    this.log = [...log.slice(0), ...this.log];
    this.checkpoint = Math.max(this.checkpoint, checkpoint);
    for (const page of valuesOf(pages))
      if (page.lsn > (this.pages.get(page.no)?.lsn ?? -1)) this.pages.set(page.no, page);
  }
}

export class MysqlLedger {
  readonly disks = new Map(['ebsA', 'mirrorA', 'ebsB', 'mirrorB'].map((id) => [id, new Disk()]));
  readonly down = new Set<string>();
  readonly flights = new Map<number, Sent>();
  /** The instance that accepts queries. */
  open: string | null = 'mysqlA';
  replayed: number | null = null;
  committedLsn = 0;
  /** When each client last got a successful reply. */
  readonly answeredUs = new Map<number, number>();

  read(event: BaselineEvent): void {
    this.flights.delete(event.envelope.order);
    for (const each of event.sent)
      if ('block' in each.message || each.type === 'STAGED') this.flights.set(each.order, each);
    if (event.accepted) this.#deliver(event);
    for (const note of event.notes) this.#readNote(note);
  }

  #deliver({ envelope: { to, message }, timeUs }: BaselineEvent): void {
    const queue = this.disks.get(to)?.queue;
    if ('block' in message) queue?.push(message.block);
    if (message.type === 'RESTORE') this.down.delete(to);
    if (message.type === 'REPLY' && !message.problem) this.answeredUs.set(message.session, timeUs);
    if (['CRASH', 'STEP_DOWN'].includes(message.type) && to === this.open) this.open = null;
    if (message.type !== 'CRASH') return;
    this.down.add(to);
    queue?.splice(0);
  }

  #readNote(note: BaselineEvent['notes'][number]): void {
    if (note.type === 'commit-returned') this.committedLsn = note.lsn;
    if (note.type === 'recovered') [this.open, this.replayed] = [note.instance, note.records];
    const disk = note.type === 'block-stored' && this.disks.get(note.volume);
    if (disk) disk.store(disk.queue.shift()!);
  }
}
