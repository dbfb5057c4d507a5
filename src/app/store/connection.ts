import type { SliceCreator } from './slice.ts';

/** Tracks network connectivity and app updates. The simulation depends on neither. */
export interface ConnectionSlice {
  readonly online: boolean;
  /** True if a newer version of the app has been downloaded. It takes effect after a reload. */
  readonly updateAvailable: boolean;
  setOnline(online: boolean): void;
  setUpdateAvailable(updateAvailable: boolean): void;
}

export const connectionSlice: SliceCreator<ConnectionSlice> = (set) => ({
  online: true,
  updateAvailable: false,
  setOnline: (online) => set({ online }),
  setUpdateAvailable: (updateAvailable) => set({ updateAvailable }),
});
