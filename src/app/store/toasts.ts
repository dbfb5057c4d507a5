import type { SetState } from './slice.ts';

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
interface ToastState {
  readonly toasts: readonly Toast[];
}

export const toastSlice = (set: SetState<ToastState>, get: () => ToastState) => {
  let nextId = 1;
  return {
    toasts: [] as readonly Toast[],
    toast: (text: string, { tone = 'done', action = null, details = [] }: ToastOptions = {}) => {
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
    dismissToast: (id: number) => set({ toasts: get().toasts.filter((t) => t.id !== id) }),
    /** Call this when the toasts' actions become stale, as after a keyboard undo. */
    dismissActions: () => set({ toasts: get().toasts.filter((t) => t.action === null) }),
  };
};

export type ToastSlice = Readonly<ReturnType<typeof toastSlice>>;
