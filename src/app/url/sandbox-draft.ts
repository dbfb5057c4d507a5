/**
 * Keeps the first screen's state across a reload until the router has loaded. If the browser's
 * Save-Data setting is on, the router may never load. The first script cannot encode links, so the
 * user's changes go to session storage as JSON.
 */

import type { Opened } from '../../analysis/cluster/options.ts';
import type { Run } from '../../scenario/run.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import type { Position } from '../../sim/engine/time.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import { LAST_ENTRY_KEY } from './fragment.ts';
import type { UrlAdapter } from './session-history.ts';

/** The script's URL changes with each build, so a build reads only drafts that it wrote itself. */
const DRAFT_KEY = `redoscope:draft:${import.meta.url}`;

interface Draft {
  /** The only settings that the first screen can change. */
  readonly quorum: Pick<ClusterConfig, 'quorumModel' | 'mutations'>;
  readonly run: Omit<Run, 'scenario'>;
  readonly at: Position;
  readonly step: string | null;
  readonly plays: boolean;
  readonly opened?: Opened | null | undefined;
}

export function saveDraftOnUnload(
  tab: UrlAdapter,
  { player, stepSelection }: PlayerHandle,
  opened: () => Draft['opened'],
): void {
  tab.onUnload(() => {
    const { scenario, ...run } = player.run();
    const { quorumModel, mutations } = scenario.config;
    const draft: Draft = {
      quorum: { quorumModel, mutations },
      run,
      at: player.destination(),
      step: stepSelection.getState(),
      plays: player.isPlaying() && !player.isWaiting(),
      opened: opened(),
    };
    const hasRouter = tab.state().id !== undefined;
    tab.writeSession(DRAFT_KEY, hasRouter ? null : JSON.stringify(draft));
    if (!hasRouter) tab.writeSession(LAST_ENTRY_KEY, null);
  });
}

/**
 * Applies the tab's draft, if any, to the default run. Resolves to the settings that the caller
 * must apply itself: whether to play, and which machine to open.
 */
export async function restoreDraft(
  tab: UrlAdapter,
  { player, stepSelection }: PlayerHandle,
): Promise<Pick<Draft, 'plays' | 'opened'>> {
  const draft: Draft | null = JSON.parse(tab.readSession(DRAFT_KEY) ?? 'null');
  // A draft that fails to open must not break the next reload too.
  tab.writeSession(DRAFT_KEY, null);
  if (!draft) return { plays: true };
  const { quorum, run } = draft;
  const { scenario } = player.run();
  const config = { ...scenario.config, ...quorum };
  player.open({ ...run, scenario: { ...scenario, config } }, draft.at);
  stepSelection.setState(draft.step);
  await player.settled();
  return draft;
}
