import { createStore } from 'zustand/vanilla';
import type { LinkContent, LinkUiSettings } from '../../scenario/links/payload.ts';
import type { Run } from '../../scenario/run.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';

interface SelectedRecord {
  /** The hit target that was clicked, such as a node's log or a row of a page. */
  readonly targetId: string;
  readonly lsn: Lsn;
  readonly at: Position;
}

/**
 * The redo record whose origin the first screen describes. It stays selected until the run moves on.
 * Links store it as their `record` setting.
 */
export class RecordSelection {
  readonly state = createStore<SelectedRecord | null>(() => null);
  readonly #player: RunPlayer;
  /** The run in which the record was shown. Null while a link is still seeking to it. */
  #shownIn: Run | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
    player.subscribe(() => {
      if (this.current()) this.#shownIn = player.run();
      else if (this.#shownIn) this.#set(null);
    });
  }

  #set(record: SelectedRecord | null): void {
    this.#shownIn = null;
    this.state.setState(record, true);
    if (this.current()) this.#shownIn = this.#player.run();
  }

  current(): SelectedRecord | null {
    const record = this.state.getState();
    if (!record || (this.#shownIn && this.#shownIn !== this.#player.run())) return null;
    return comparePositions(record.at, this.#player.position()) === 0 ? record : null;
  }

  select(targetId: string, lsn: Lsn): void {
    this.#set({ targetId, lsn, at: this.#player.position() });
  }

  linkUi(): LinkUiSettings {
    const record = this.current();
    return record ? { record: `${record.lsn},${record.targetId}` } : {};
  }

  /** Selects a link's record, if it has one. Call this after opening the link's run. */
  restore({ ui, at }: Pick<LinkContent, 'ui' | 'at'>): void {
    const [, lsn, targetId] = /^(\d{1,15}),(.+)$/.exec(`${ui['record']}`) ?? [];
    this.#set(targetId && at ? { targetId, lsn: Number(lsn), at } : null);
  }
}
