/**
 * Connects React components to the app's services. `PageContext` holds the `PageServices`,
 * `useAppState` selects from the UI store, and `useRunSummary` selects from the player's throttled
 * summary of the run. Most other hooks in this folder build on these. `view-export.ts` lets the
 * current view supply images and data for export.
 */

import {
  type ComponentType,
  createContext,
  type PropsWithChildren,
  useContext,
  useLayoutEffect,
} from 'react';
import { useStore } from 'zustand';
import type { AppServices } from '../../../app/app.ts';
import type { Command } from '../../../app/commands/command.ts';
import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import type { HeaderActions } from '../../../app/sandbox/header-actions.ts';
import type { SandboxController } from '../../../app/sandbox/sandbox-controller.ts';
import type { AppState, PlayerSummary } from '../../../app/store/app-store.ts';
import { createMemo } from '../../../base/memoize.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { ViewExportRegistry } from './view-export.ts';

/** The app's services, created once in `shell/start.ts`. */
export interface PageServices extends Omit<AppServices, 'player'> {
  readonly player: ReadonlyPlayer;
  /** For application logic, and for edits of the run. `director` moves time. */
  readonly app: AppServices;
  readonly headerActions: HeaderActions;
  readonly sandbox: SandboxController;
  /** Set only in an embed, whose header replaces the app's. */
  readonly EmbedHeader?: ComponentType<PropsWithChildren>;
  /** Applies an act from the picture or its menu. In the sandbox, the caption answers it. */
  act(act: Act): void;
  /** Opens runs, tours, tables or the AWS CLI's output. */
  openFiles(files: readonly File[]): Promise<void>;
  readonly viewExports: ViewExportRegistry;
}

export const PageContext = createContext<PageServices | null>(null);

export function usePage(): PageServices {
  const page = useContext(PageContext);
  if (!page) throw new Error('usePage must be called inside a PageContext provider');
  return page;
}

/** An embed shows one lesson, without the controls that lead to the rest of the course. */
export const useIsEmbedded = (): boolean => usePage().EmbedHeader !== undefined;

export const useAppState = <T>(select: (state: AppState) => T): T =>
  useStore(usePage().store, select);

/**
 * Selects a value from the run summary, which updates at most ten times per second during playback.
 */
export const useRunSummary = <T>(select: (summary: PlayerSummary) => T): T =>
  useAppState((state) => select(state.summary));

/**
 * Calls `effect` after each render and whenever the displayed time should be updated, without
 * re-rendering. A React commit for each tick of the clock would cost as much as drawing two frames.
 */
export function useClockEffect(effect: () => void): void {
  const { onClockTick } = usePage();
  useLayoutEffect(() => {
    effect();
    return onClockTick(effect);
  });
}

/** Returns the cluster's state at the playhead, or null before the first run has opened. */
export const useClusterView = (): ClusterView | null => useRunSummary((summary) => summary.view);

/**
 * Computes a value from the cluster's state, and re-renders when that value changes. Unlike a store
 * selector, `compute` does not run again on updates that leave the cluster's state unchanged.
 */
export function useClusterValue<T>(compute: (view: ClusterView) => T): T | null {
  const memo = createMemo<T>();
  return useRunSummary(({ view }) => view && memo([view], () => compute(view)));
}

export function useCommand(id: string): Command {
  const command = usePage().commands.find((each) => each.id === id);
  if (!command) throw new Error(`Unknown command: ${id}`);
  return command;
}
