import type { ReactNode } from 'react';
import { createStore } from 'zustand/vanilla';

/** The open menu and the open definition. Their code loads on first use, and then puts them here. */
export const overlays = createStore<Record<'menu' | 'definition', ReactNode>>(() => ({
  menu: null,
  definition: null,
}));
