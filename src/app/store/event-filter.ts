import type { NarrationLevel } from '../../sim/aurora/narration/key-events.ts';
import type { SetState } from './slice.ts';

export type FilterChip = 'selection' | 'transaction' | 'failures' | 'reads' | 'changes';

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

interface EventFilterState {
  readonly filter: EventFilter;
  readonly pauseOn: readonly PauseReason[];
}

const DEFAULT_FILTER: EventFilter = { level: 'beat', text: '', chips: [] };

const toggleItem = <T>(list: readonly T[], item: T): readonly T[] =>
  list.includes(item) ? list.filter((i) => i !== item) : [...list, item];

export const eventFilterSlice = (set: SetState<EventFilterState>, get: () => EventFilterState) => ({
  filter: DEFAULT_FILTER,
  pauseOn: [] as readonly PauseReason[],
  setFilter: (change: Partial<EventFilter>) => set({ filter: { ...get().filter, ...change } }),
  toggleChip: (chip: FilterChip) =>
    set({ filter: { ...get().filter, chips: toggleItem(get().filter.chips, chip) } }),
  clearFilter: () => set({ filter: { ...DEFAULT_FILTER, level: get().filter.level } }),
  togglePauseOn: (reason: PauseReason) => set({ pauseOn: toggleItem(get().pauseOn, reason) }),
});

export type EventFilterSlice = Readonly<ReturnType<typeof eventFilterSlice>>;
