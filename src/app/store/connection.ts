import type { SliceCreator } from './slice.ts';

/** Whether the page can be reached, and whether there is a newer one. The run needs neither. */
export interface ConnectionSlice {
  readonly online: boolean;
  /** A newer version of the page is here: it shows after a reload. */
  readonly updateAvailable: boolean;
  setOnline(online: boolean): void;
  setUpdateAvailable(updateAvailable: boolean): void;
}

/** Online and current until somebody says otherwise. */
export const connectionSlice: SliceCreator<ConnectionSlice> = (set) => ({
  online: true,
  updateAvailable: false,
  setOnline: (online) => set({ online }),
  setUpdateAvailable: (updateAvailable) => set({ updateAvailable }),
});
