import type { OwnStatement } from '../../../app/own-statement/reader.ts';
import { followsOwnStatement } from '../../../app/store/own-statement-choice.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';

/** Returns a function that reads the user's followed statement at the playhead, if there is one. */
export function useOwnStatement(): () => OwnStatement | null {
  const { ownStatement } = usePage();
  const isFollowed = useAppState(followsOwnStatement);
  return () => (isFollowed ? ownStatement.current() : null);
}
