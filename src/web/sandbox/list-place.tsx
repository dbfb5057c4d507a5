/**
 * The list stands below the caption. A small window has no space there, so its caption names the
 * actions, and opens the list over the picture. In a large window, the tools have a tab for it.
 */
import type { ShownState } from '../../app/sandbox/shown-state.ts';
import { useSandboxState } from '../kit/hooks/sandbox.ts';
import { useMediaQuery } from '../kit/hooks/use-media.ts';
import { useAccountParts } from './account-loader.ts';

const TALL_COLUMN_QUERY =
  '(min-width: 600px) and (orientation: landscape) and (min-height: 32.5em)';

/** An `outline` is an opener that names the actions. */
type ListPlace = 'column' | 'opener' | 'outline' | null;

function listPlaceOf(
  { screen, hasHistory, isInTour, tools }: ShownState,
  hasColumn: boolean,
): ListPlace {
  // The stepper and a tour have their own words.
  if (!screen || !hasHistory || isInTour) return null;
  const isInColumn = screen.steps ? screen.replayEntry !== undefined : !tools;
  if (hasColumn) return isInColumn ? 'column' : null;
  if (screen.steps) return null;
  return screen.isSummary && !tools ? 'outline' : 'opener';
}

export function useListPlace(): ListPlace {
  const hasColumn = useMediaQuery(TALL_COLUMN_QUERY);
  return useSandboxState((state) => listPlaceOf(state, hasColumn));
}

export function AccountList() {
  const [parts, place] = [useAccountParts(), useListPlace()];
  return parts && place ? <parts.PlacedList isInColumn={place === 'column'} /> : null;
}

export function AccountOpener() {
  const [parts, place] = [useAccountParts(), useListPlace()];
  return parts && place && place !== 'column' ? (
    <parts.ListOpener hasOutline={place === 'outline'} />
  ) : null;
}
