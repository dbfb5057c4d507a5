import { createContext } from 'react';

interface ViewControlsCell {
  readonly cell: HTMLElement | null;
  /** The screen's grid makes space for a cell that is in use. */
  setInUse(isInUse: boolean): void;
}

/** Gives a view the cell above the main button, for controls of its own. */
export const ViewControlsContext = createContext<ViewControlsCell | null>(null);
