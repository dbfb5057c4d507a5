import type { SliceCreator } from './slice.ts';

/** The action that a toast's button performs. A toast has at most one. */
/** A command, or a button of the toast's own. */
type ToastAction = 'undo' | 'switch back' | 'save' | ToastButton;

export interface ToastButton {
  readonly label: string;
  run(): unknown;
}

export interface Toast {
  readonly id: number;
  readonly text: string;
  readonly tone: 'done' | 'problem';
  readonly action: ToastAction | null;
  /** Additional sentences that explain the message. */
  readonly details: readonly string[];
}

interface ToastOptions {
  readonly tone?: Toast['tone'];
  readonly action?: ToastAction | null;
  readonly details?: readonly string[];
}

/**
 * How long a toast stays visible. Time does not count while the toast is hovered or focused, or
 * while the page is unresponsive.
 */
export const TOAST_DURATION_SECONDS = 6;
const MAX_TOASTS = 3;

/**
 * Brief notifications. The component that renders a toast dismisses it after
 * `TOAST_DURATION_SECONDS`.
 */
export interface ToastSlice {
  readonly toasts: readonly Toast[];
  toast(text: string, options?: ToastOptions): void;
  dismissToast(id: number): void;
  /**
   * Dismisses all toasts that offer an action. Call it when those actions become stale, as after a
   * keyboard undo.
   */
  dismissActions(): void;
}

export const toastSlice: SliceCreator<ToastSlice> = (set, get) => {
  let nextId = 1;
  return {
    toasts: [],
    toast: (text, { tone = 'done', action = null, details = [] } = {}) => {
      const toast: Toast = { id: nextId++, text, tone, action, details };
      // A new toast with an action replaces older toasts with actions, because "Undo" applies only
      // to the latest change. It also replaces error toasts that have no details, because the user
      // has already reacted to those.
      const isSuperseded = (t: Toast): boolean =>
        t.action !== null || (t.tone === 'problem' && t.details.length === 0);
      // A repeated message replaces the earlier toast with the same text.
      const others = get().toasts.filter(
        (t) => t.text !== text && (action === null || !isSuperseded(t)),
      );
      set({ toasts: [...others, toast].slice(-MAX_TOASTS) });
    },
    dismissToast: (id) => set({ toasts: get().toasts.filter((t) => t.id !== id) }),
    dismissActions: () => set({ toasts: get().toasts.filter((t) => t.action === null) }),
  };
};
