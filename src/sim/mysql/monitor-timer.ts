/** A timer of each dead machine stands for the monitor's checks of it. */
import { type ActorId, arm, type Delivery, type Effect } from '../engine/effect.ts';
import type { Micros } from '../engine/time.ts';
import { reportToMonitor } from './monitor-reports.ts';

export const MONITOR_TIMER = 'monitor';
const MONITOR_INTERVAL_US = 1_000_000;

export interface StillDownTimer {
  readonly type: 'STILL_DOWN';
  readonly sinceUs: Micros;
}

export function watchDeadMachine(sinceUs: Micros, delayUs: Micros): Effect {
  const timer: StillDownTimer = { type: 'STILL_DOWN', sinceUs };
  return arm(MONITOR_TIMER, delayUs, timer);
}

/** Reports repeatedly, because a failover or a replacement may become possible only later. */
export const reportStillDown = (
  id: ActorId,
  { message: { sinceUs }, atUs }: Delivery<StillDownTimer>,
): readonly Effect[] => [
  reportToMonitor({ type: 'STILL_DOWN', id, sinceUs, atUs }),
  watchDeadMachine(sinceUs, MONITOR_INTERVAL_US),
];
