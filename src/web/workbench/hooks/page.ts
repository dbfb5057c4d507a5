import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import type { AppServices } from '../../../app/app.ts';
import type { Command } from '../../../app/commands/command.ts';
import type { AppState, PlayerSummary } from '../../../app/store/app-store.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { PrerenderedPicture } from '../painting/cluster-picture.ts';
import type { ViewExportRegistry } from './view-export.ts';

/** Everything behind the page, made once in `start.ts`, and what was drawn before there was a page. */
export interface PageServices extends AppServices {
  readonly picture: PrerenderedPicture;
  /** What the view on screen is drawn from, for files and paper. */
  readonly viewExports: ViewExportRegistry;
}

export const PageContext = createContext<PageServices | null>(null);

export function usePage(): PageServices {
  const page = useContext(PageContext);
  if (!page) throw new Error('usePage needs a PageContext above it');
  return page;
}

/** A part of the store; renders again when that part changes. */
export const useAppState = <T>(select: (state: AppState) => T): T =>
  useStore(usePage().store, select);

/** A part of the run as React shows it: at most ten times a second while playing. */
export const useRunSummary = <T>(select: (summary: PlayerSummary) => T): T =>
  useAppState((state) => select(state.summary));

/** The present moment; null only before the first run is open. */
export const useClusterView = (): ClusterView | null => useRunSummary((summary) => summary.view);

/** The command with this id; the registry knows every one that the page names. */
export function useCommand(id: string): Command {
  const command = usePage().commands.find((each) => each.id === id);
  if (!command) throw new Error(`Unknown command: ${id}`);
  return command;
}
