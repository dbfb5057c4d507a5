import type { Act } from '../../sim/aurora/intervention.ts';
import type { ActPreview } from '../dry-run/dry-run.ts';
import type { SliceCreator } from './slice.ts';

/**
 * An act that the user is considering, with its predicted effect. `result` is null until the dry
 * run finishes.
 */
export interface ActionPreviewState {
  /** The ID of the control that requested the preview. */
  readonly controlId: string;
  readonly act: Act;
  readonly result: ActPreview | null;
}

/** Holds the preview for the control under the pointer. A preview never changes the run. */
export interface ActionPreviewSlice {
  readonly preview: ActionPreviewState | null;
  setPreview(preview: ActionPreviewState | null): void;
}

export const actionPreviewSlice: SliceCreator<ActionPreviewSlice> = (set) => ({
  preview: null,
  setPreview: (preview) => set({ preview }),
});
