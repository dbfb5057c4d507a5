/** The strip owns the page's time axis and its playhead, and hands them to the views that draw on it. */
import { createStore } from 'zustand/vanilla';
import type { Account } from '../../../analysis/account/account.ts';
import type { FirstRequest } from '../../../analysis/metrics/first-requests.ts';
import { memoize } from '../../../base/memoize.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { SandboxController } from '../sandbox-controller.ts';
import type { Axis } from './knots.ts';
import type { Mark } from './layout.ts';

/** What the strip last drew. */
export interface AxisDrawing {
  readonly axis: Axis;
  readonly widened: readonly FirstRequest[];
  readonly account: Account | null;
  /** True while the account ends early, because the rest is still to be computed. */
  readonly isBehind: boolean;
  /** Where the periods that are still open end. */
  readonly untilUs: Micros;
  readonly marks: readonly Mark[];
  /** The width in which the marks were placed. */
  readonly widthPx: number;
}

interface SharedAxis {
  readonly drawing: AxisDrawing | null;
  /** The playhead's place, as a fraction of the axis. */
  readonly playhead: number;
  /** The axis stands still during a drag, on the strip or in a view. */
  readonly isDragging: boolean;
  /** True while a view draws on the axis. It needs the margin of the lanes' names for its own labels. */
  readonly isShared: boolean;
}

export const sharedAxisOf = memoize((_: SandboxController) =>
  createStore<SharedAxis>(() => ({
    drawing: null,
    playhead: 0,
    isDragging: false,
    isShared: false,
  })),
);
