import type { SliceCreator } from './slice.ts';

/** The one action a toast may offer. */
type ToastAction = 'undo' | 'switch back' | 'save';

export interface Toast {
  readonly id: number;
  readonly text: string;
  readonly tone: 'done' | 'problem';
  readonly action: ToastAction | null;
  /** Sentences for whoever wants to know more. */
  readonly details: readonly string[];
}

interface ToastOptions {
  readonly tone?: Toast['tone'];
  readonly action?: ToastAction | null;
  readonly details?: readonly string[];
}

/** How long a toast stays unless pointed at or focused, in seconds in which the page answered. */
export const TOAST_DURATION_SECONDS = 6;
const MAX_TOASTS = 3;

/** Short sentences about what was just done. Who shows them takes them away after `TOAST_DURATION_SECONDS`. */
export interface ToastSlice {
  readonly toasts: readonly Toast[];
  toast(text: string, options?: ToastOptions): void;
  dismissToast(id: number): void;
  /** Takes away toasts whose action no longer fits, as after an undo by key. */
  dismissActions(): void;
}

export const toastSlice: SliceCreator<ToastSlice> = (set, get) => {
  let nextId = 1;
  return {
    toasts: [],
    toast: (text, { tone = 'done', action = null, details = [] } = {}) => {
      const toast: Toast = { id: nextId++, text, tone, action, details };
      // Only the newest action can be meant by "Undo"; and who has acted has heard what was the matter before.
      const isSuperseded = (t: Toast): boolean =>
        t.action !== null || (t.tone === 'problem' && t.details.length === 0);
      // What is said again is not said twice.
      const others = get().toasts.filter(
        (t) => t.text !== text && (action === null || !isSuperseded(t)),
      );
      set({ toasts: [...others, toast].slice(-MAX_TOASTS) });
    },
    dismissToast: (id) => set({ toasts: get().toasts.filter((t) => t.id !== id) }),
    dismissActions: () => set({ toasts: get().toasts.filter((t) => t.action === null) }),
  };
};
