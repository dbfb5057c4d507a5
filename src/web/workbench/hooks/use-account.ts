import { useStore } from 'zustand';
import type { AccountAt } from '../../../analysis/metrics/moment.ts';
import { type AxisDrawing, sharedAxisOf } from '../../../app/sandbox/strip/shared-axis.ts';
import { useSandbox } from '../../kit/hooks/sandbox.ts';

export const useSharedAxis = () => sharedAxisOf(useSandbox());

/** The account trails playback by a moment. Only one that is still being computed lacks the playhead's time. */
export const readableTime = ({ account, isBehind }: AxisDrawing, us: number): number =>
  account && !isBehind ? Math.min(us, account.untilUs) : us;

/** Returns the account that the strip shows, to be read at a time. Null until it covers that time. */
export function useAccountAt(timeUs: number): AccountAt | null {
  const shared = useSharedAxis();
  const account = useStore(shared, ({ drawing }) => drawing?.account);
  const { drawing } = shared.getState();
  const us = drawing ? readableTime(drawing, timeUs) : timeUs;
  return account && us <= account.untilUs ? { account, us } : null;
}
