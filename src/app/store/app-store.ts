/**
 * The page's UI state, in a single Zustand store. The run itself belongs to the player; the store
 * holds only a `PlayerSummary` of it for React to render.
 *
 * The store is composed of slices, each in its own file with its data and actions: `ui-state.ts`
 * for the selection and views, `sql-sessions.ts` for the console, and
 * so on. Only the user's settings are persisted, through `storage.ts`.
 */

import { createStore, type StoreApi } from 'zustand/vanilla';
import { type EventFilterSlice, eventFilterSlice } from './event-filter.ts';
import { type NavigationSlice, navigationSlice } from './navigation/navigation-slice.ts';
import { type SettingsSlice, settingsSlice } from './settings.ts';
import { type SqlSlice, sqlSlice } from './sql-sessions.ts';
import type { SettingsStorage } from './storage.ts';
import { summarySlice } from './summary.ts';
import { type ToastSlice, toastSlice } from './toasts.ts';
import { type UiSlice, uiSlice } from './ui-state.ts';

/** The state and actions of all slices. No action calls the player. */
export type AppState = NavigationSlice &
  UiSlice &
  SettingsSlice &
  ToastSlice &
  SqlSlice &
  EventFilterSlice &
  ReturnType<typeof summarySlice>;

export type AppStore = StoreApi<AppState>;

export function createAppStore(storage: SettingsStorage): AppStore {
  return createStore<AppState>()((set, get) => ({
    ...navigationSlice(set, get),
    ...uiSlice(set, get),
    ...settingsSlice(set, get, storage),
    ...toastSlice(set, get),
    ...sqlSlice(set, get),
    ...eventFilterSlice(set, get),
    ...summarySlice(set),
  }));
}

export type { EntityKind, EntityRef } from '../../graphics/scene/drawing/picture.ts';
export type { EventFilter, FilterChip, PauseReason } from './event-filter.ts';
export type {
  ResultTable,
  SqlHistoryEntry,
  SqlOutcome,
  SqlSession,
} from './sql-sessions.ts';
export type { AnnouncementVerbosity } from './storage.ts';
export type { EngineFault, EventListRow, PlayerSummary, StatusSummary } from './summary.ts';
export type { Toast } from './toasts.ts';
export type { DialogName } from './ui-state.ts';
