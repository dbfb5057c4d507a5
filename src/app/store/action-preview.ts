import type { Act } from '../../sim/aurora/intervention.ts';
import type { ActPreview } from '../dry-run/dry-run.ts';
import type { SliceCreator } from './slice.ts';

/** What somebody is about to do, and what would come of it; the answer takes a moment. */
export interface ActionPreviewState {
  /** The control that asks. */
  readonly controlId: string;
  readonly act: Act;
  readonly result: ActPreview | null;
}

/** What would be done by the control that is pointed at; never part of a run. */
export interface ActionPreviewSlice {
  readonly preview: ActionPreviewState | null;
  setPreview(preview: ActionPreviewState | null): void;
}

/** Nobody asks at first. */
export const actionPreviewSlice: SliceCreator<ActionPreviewSlice> = (set) => ({
  preview: null,
  setPreview: (preview) => set({ preview }),
});
