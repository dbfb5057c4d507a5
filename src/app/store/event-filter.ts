import type { NarrationLevel } from '../../sim/aurora/narration/key-events.ts';
import type { SliceCreator } from './slice.ts';

export type FilterChip = 'selection' | 'transaction' | 'failures' | 'reads' | 'changes';

/** Selects the rows that the Events panel shows. */
export interface EventFilter {
  readonly level: NarrationLevel;
  readonly text: string;
  readonly chips: readonly FilterChip[];
}

/** The kinds of event on which the user can choose to pause playback automatically. */
export const PAUSE_REASONS = [
  'fourth ack',
  'commit',
  'quorum lost',
  'gap',
  'failure',
  'filter',
] as const;
export type PauseReason = (typeof PAUSE_REASONS)[number];

export interface EventFilterSlice {
  readonly filter: EventFilter;
  readonly pauseOn: readonly PauseReason[];
  setFilter(change: Partial<EventFilter>): void;
  toggleChip(chip: FilterChip): void;
  clearFilter(): void;
  togglePauseOn(reason: PauseReason): void;
}

const DEFAULT_FILTER: EventFilter = { level: 'beat', text: '', chips: [] };

const toggleItem = <T>(list: readonly T[], item: T): readonly T[] =>
  list.includes(item) ? list.filter((i) => i !== item) : [...list, item];

export const eventFilterSlice: SliceCreator<EventFilterSlice> = (set, get) => ({
  filter: DEFAULT_FILTER,
  pauseOn: [],
  setFilter: (change) => set({ filter: { ...get().filter, ...change } }),
  toggleChip: (chip) =>
    set({ filter: { ...get().filter, chips: toggleItem(get().filter.chips, chip) } }),
  clearFilter: () => set({ filter: { ...DEFAULT_FILTER, level: get().filter.level } }),
  togglePauseOn: (reason) => set({ pauseOn: toggleItem(get().pauseOn, reason) }),
});
